import type { Found } from '../../es/refresh.ts';
import { failpoint } from '../../lib/failpoint.ts';
import type { Store } from '../../store/connection.ts';
import { type PlanSnapshot, touch } from '../../store/indexing/projection.ts';

/**
 * To replace a document whose version is too high, its plan is committed again under a still higher revision. That is
 * done only if the version is at most this far ahead of the clock. A revision is a time in microseconds, from which
 * Planbase tells how long a plan has waited to be indexed, so no revision may lie far in the future. The versions that
 * Redis assigned before it was restored from a backup are within this limit.
 */
const maxAheadUs = 600_000_000;

/** Index name → the documents of a plan that a repair has found there. */
export type FoundDocuments = ReadonlyMap<string, readonly Found[]>;

/** A document in an index, possibly deleted, whose version is higher than the plan's revision. */
export interface VersionConflict {
  readonly index: string;
  readonly id: string;
  readonly version: number;
}

/**
 * Result for a plan with a version conflict: rewritten under a higher revision, which Redis announces; changed since it
 * was read; or rejected, because the version is too high.
 */
export type ConflictOutcome = 'rewritten' | 'changed' | { readonly index: string; readonly reason: string };

/**
 * Rewrites a plan in Redis under a revision above the conflicting documents, which can then be replaced. Such a
 * conflict means that Redis was restored from an older state, or that somebody else has written or deleted the
 * document.
 *
 * @param conflicts at least one document
 */
export async function rewriteAbove(
  store: Store,
  read: Pick<PlanSnapshot, 'plan' | 'revision'>,
  conflicts: readonly VersionConflict[],
): Promise<ConflictOutcome> {
  const { index, id, version } = conflicts.reduce((max, each) => (each.version > max.version ? each : max));
  if (version > Math.max(Date.now() * 1_000, Number(read.revision)) + maxAheadUs) {
    const what = `the index has ${JSON.stringify(id)} at version ${version}`;
    return { index, reason: `${what}, far ahead of any revision: rebuild the index` };
  }
  return (await failpoint('consumer.touch', () => touch(store, read, version))) ? 'rewritten' : 'changed';
}

/** Returns the documents that a repair found, in any search index, with a version too high for it to delete them. */
export function findVersionConflicts(
  { horizon }: Pick<PlanSnapshot, 'horizon'>,
  found: FoundDocuments,
): VersionConflict[] {
  return [...found].flatMap(([index, documents]) =>
    documents
      .filter(({ version }) => version > Number(horizon))
      .map(({ id, version }) => ({ index, id, version })),
  );
}
