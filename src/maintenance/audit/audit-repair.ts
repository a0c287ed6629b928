import type { Engines } from '../../engines.ts';
import { type BulkStep, bulk } from '../../es/bulk.ts';
import { orUnavailable } from '../../es/search-errors.ts';
import { inGroups } from '../../lib/groups.ts';
import { historyWanted } from '../../store/indexing/history.ts';
import { filterPendingRepairs, requestHistory, requestRepairs } from '../../store/indexing/repair.ts';
import type { Finding } from './finding.ts';

/** Maximum number of findings in memory, which take a few megabytes. */
const maxFindings = 50_000;
const batchDocuments = 1_000;
const pollMs = 1_000;
/** After this time without progress the repair counts as stalled. Consumers look for repairs every few seconds. */
const stalledMs = 60_000;

/** The result of `Repair.request`. */
export interface RequestedRepairs {
  /** Number of plans whose repair was requested. */
  readonly plans: number;
  /** All plans with findings. */
  readonly planIds: readonly string[];
  /** Number of revisions that the history will store again. */
  readonly revisions: number;
  /** The highest of these revisions; undefined if there are none. */
  readonly lastRevision: string | undefined;
  /** Number of documents that were deleted. */
  readonly removed: number;
  /** Number of documents that cannot be deleted, because their versions are higher than every revision. */
  readonly unremovable: number;
  /** Number of findings that did not fit into memory. The next round finds them again. */
  readonly remaining: number;
}

/**
 * Collects the findings of an audit of the live index, and requests their repair. A plan with a finding becomes pending
 * (queued for indexing), and a consumer makes the index match Redis.
 *
 * Each document should be routed by the key of the plan that it names. A surplus document for which the two differ is
 * deleted here, at exactly the version found, because the repair of a plan does not find it.
 */
export class Repair {
  readonly #horizon: number;
  readonly #plans = new Set<string>();
  readonly #revisions = new Set<string>();
  readonly #deletes: BulkStep[] = [];
  #unremovable = 0;
  #remaining = 0;

  /** @param horizon an upper bound of all revisions so far, from `readHorizon` before the audit */
  constructor(horizon: number) {
    this.#horizon = horizon;
  }

  /** @param index the index that has the finding */
  add({ kind, plan, objectId, routing, expected, found = 0 }: Finding, index: string): void {
    const isMisrouted = kind === 'surplus' && plan !== routing && objectId !== undefined;
    // A delete at a version above every revision would leave a tombstone that blocks a later write of the object.
    if (isMisrouted && found > this.#horizon) this.#unremovable++;
    else if (this.#plans.size + this.#revisions.size + this.#deletes.length >= maxFindings) this.#remaining++;
    else if (isMisrouted)
      this.#deletes.push({ action: 'delete', index, id: objectId, routing, version: `${found}` });
    else if (kind === 'missing-revision' && expected !== undefined) this.#revisions.add(expected);
    else this.#plans.add(routing);
  }

  /** Requests the repairs, and deletes the documents that they would not find. Throws `Failure('unavailable')`. */
  async request({ store, search }: Engines): Promise<RequestedRepairs> {
    for (const steps of inGroups(this.#deletes, batchDocuments)) await orUnavailable(bulk({ search }, steps));
    const planIds = [...this.#plans];
    return {
      plans: await requestRepairs(store, planIds),
      planIds,
      revisions: await requestHistory(store, [...this.#revisions]),
      // An audit visits revisions in ascending order.
      lastRevision: [...this.#revisions].at(-1),
      removed: this.#deletes.length,
      unremovable: this.#unremovable,
      remaining: this.#remaining,
    };
  }
}

/**
 * Waits until these repairs are done, or until there was no progress for a minute. Returns the number of those that are
 * still pending. Throws `Failure('unavailable')`.
 */
export async function untilRepaired(
  { store }: Engines,
  { lastRevision, planIds }: RequestedRepairs,
  { signal, onProgress }: { readonly signal: AbortSignal; onProgress(pending: number): void },
): Promise<number> {
  // Track only this audit's plans, because concurrent writes may keep requesting other repairs.
  let plans = planIds;
  let min = Number.POSITIVE_INFINITY;
  let endsMs = 0;
  for (;;) {
    signal.throwIfAborted();
    plans = await filterPendingRepairs(store, plans);
    const pending =
      plans.length + (lastRevision === undefined ? 0 : await historyWanted(store, lastRevision));
    onProgress(pending);
    if (pending < min) {
      min = pending;
      endsMs = performance.now() + stalledMs;
    }
    if (pending === 0 || performance.now() >= endsMs) return pending;
    await Bun.sleep(pollMs);
  }
}
