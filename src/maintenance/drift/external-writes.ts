import { checkAnnouncement } from '../../consumers/generated/validators.js';
import type { Engines } from '../../engines.ts';
import { type BulkStep, bulk } from '../../es/bulk.ts';
import type { Search } from '../../es/client.ts';
import { refresh } from '../../es/refresh.ts';
import { type ExternalDocument, findExternalDocuments, readCheckpoints } from '../../es/sequence-numbers.ts';
import { failpoint } from '../../lib/failpoint.ts';
import type { Logger } from '../../lib/log.ts';
import { readOwners } from '../../store/indexing/audit.ts';
import { readPositions, writePositions } from '../../store/indexing/drift.ts';
import { requestRepairs } from '../../store/indexing/repair.ts';

/** Number of writes that one search reads. */
const pageWrites = 5_000;
/** Maximum number of writes that one check reads: more than a cluster accepts in a minute. */
const maxWrites = 1_000_000;
/** Maximum number of documents in a log entry. */
const maxLogged = 5;

/** Dependencies of a check. */
export interface IndexDeps extends Engines {
  readonly logger: Logger;
}

/** Result of `findExternalWrites`. */
interface ExternalWrites {
  /** Number of documents that no consumer has written. */
  readonly documents: number;
  /** Plans that may be affected, and whose repair was requested. */
  readonly plans: ReadonlySet<string>;
  /** Number of repairs that were requested. */
  readonly repairs: number;
  /** Number of writes that have not been checked yet. */
  readonly behind: number;
  /** Whether anybody has written to the index since the last check. */
  readonly isNew: boolean;
}

/**
 * Finds documents that were written since the last check, but not by a consumer, and requests repairs of their plans. A
 * comparison of checksums could miss them, because a changed document may still have its old checksum.
 *
 * Each shard's writes are read in pages. The position reached is stored only after a page's repairs were requested. So
 * after a SIGKILL in between, they are requested again.
 *
 * @param signal ends the check early
 */
export async function findExternalWrites(
  deps: IndexDeps,
  index: string,
  signal: AbortSignal,
): Promise<ExternalWrites> {
  const { store, search } = deps;
  const { uuid, checkpoints } = await failpoint('antiEntropy.written', () => readCheckpoints(search, index));
  const positions = await failpoint('antiEntropy.positions', () => readPositions(store, uuid));
  const isNew = checkpoints.some(({ shard, sequence }) => sequence > (positions.get(shard) ?? -1));
  // All writes up to the checkpoints are complete: make them visible.
  if (isNew) await failpoint('antiEntropy.refresh', () => refresh(search, index));
  const plans = new Set<string>();
  let documents = 0;
  let repairs = 0;
  let behind = 0;
  let remaining = maxWrites;
  for (const { shard, sequence } of checkpoints) {
    let after = positions.get(shard) ?? -1;
    while (after < sequence && remaining > 0 && !signal.aborted) {
      const upTo = Math.min(after + pageWrites, sequence);
      const range = { shard, after, upTo };
      const found = await failpoint('antiEntropy.written', () => findExternalDocuments(search, index, range));
      const affected = await findAffectedPlans(deps, index, found);
      documents += found.length;
      repairs += await failpoint('antiEntropy', () => requestRepairs(store, affected));
      for (const plan of affected) plans.add(plan);
      remaining -= upTo - after;
      after = upTo;
      positions.set(shard, after);
      await failpoint('antiEntropy.positions', () => writePositions(store, uuid, positions));
    }
    behind += Math.max(sequence - after, 0);
  }
  return { documents, plans, repairs, behind, isNew };
}

/**
 * Returns the plans whose repair corrects these documents: the plan that a document names, the plan that it is routed
 * by, and the plan that owns its object, whose document it may have replaced. Deletes documents without a possible
 * plan.
 */
async function findAffectedPlans(
  deps: IndexDeps,
  index: string,
  found: readonly ExternalDocument[],
): Promise<string[]> {
  if (found.length === 0) return [];
  const owners = await failpoint('antiEntropy.plans', () =>
    readOwners(
      deps.store,
      found.map(({ id }) => id),
    ),
  );
  deps.logger.warn(
    { index, documents: found.length, first: found.slice(0, maxLogged) },
    'external writes found',
  );
  const plans = new Set<string>();
  const withoutPlan: ExternalDocument[] = [];
  for (const [i, document] of found.entries()) {
    const named = [document.plan, document.routing].filter((name) => name !== undefined && isPlanId(name));
    if (named.length === 0) withoutPlan.push(document);
    for (const name of [...named, owners[i]]) if (name !== undefined) plans.add(name);
  }
  await deleteExactly(deps.search, index, withoutPlan);
  return [...plans];
}

/**
 * Deletes documents at exactly the version found: if a consumer has written one since then, its version is higher.
 * Documents whose version is not a safe integer stay.
 */
async function deleteExactly(
  search: Search,
  index: string,
  documents: readonly ExternalDocument[],
): Promise<void> {
  const steps = documents.flatMap(({ id, routing, version }): BulkStep[] =>
    Number.isSafeInteger(version) ? [{ action: 'delete', index, id, routing, version: `${version}` }] : [],
  );
  if (steps.length > 0) await failpoint('antiEntropy.remove', () => bulk({ search }, steps));
}

/** Whether the text can be the key of a plan. */
export function isPlanId(plan: string): boolean {
  return checkAnnouncement({ plan, revision: '0', trace: '' }).length === 0;
}
