/** Whether a change set undoes another one. `src/client/change-sets/names.ts` makes such IDs. */
export const isUndo = (changeSet: string): boolean => /^undo-\w{8}\./.test(changeSet);
