/** Further tasks of the worker that reads files, with their inputs and results. */
export type AddedTasks = Record<never, never>;

export const addedTasks: ReadonlyMap<string, (input: never) => Promise<unknown>> = new Map();
