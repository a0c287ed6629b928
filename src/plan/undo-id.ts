/**
 * Whether the ID of a change set (a group of writes) is that of an undo, such as `undo-1a2b3c4d.import7`.
 * `files/change-sets/names.ts` makes such IDs.
 */
export const isUndo = (changeSet: string): boolean => /^undo-\w{8}\./.test(changeSet);
