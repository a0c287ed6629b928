import { actions } from './actions/all.ts';

/** The names of all steps of the protocol. Crash tests must cover a crash between any two of them. */
export const actionNames: readonly string[] = [...new Set(actions.map(({ name }) => name))];
