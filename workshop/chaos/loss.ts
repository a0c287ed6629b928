import type { Write } from '../journal/write.ts';

/**
 * Whether a revision was lost when Redis lost its data. Revisions come from the clock, so the lost ones are lower than
 * all later ones.
 *
 * @param revision undefined if the write was not answered
 * @param born the first number that Redis has issued since
 */
export function wasLost({ revision }: { readonly revision?: number | undefined }, born: string): boolean {
  return revision !== undefined && Number(revision) < Number(born);
}

/** Lost writes count as unconfirmed: the history may have them only if they were sent again. */
export function withoutLost(writes: readonly Write[], born: string): Write[] {
  return writes.map((write) => (wasLost(write, born) ? { ...write, revision: undefined } : write));
}
