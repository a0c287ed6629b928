import { type Client, errors } from '@elastic/elasticsearch';
import { Failure } from '../lib/failure.ts';
import { joinField } from './generated/mapping.ts';
import { tree } from './generated/tree.ts';
import { hasFullQueue, mapSearchErrors } from './search-errors.ts';

/**
 * For each release that has added fields to the index, the clause that matches the plans which have them. Such a clause
 * is called a marker, and a new field needs a new one. `indexed-fields.test.ts` lists the fields of each.
 */
const markers = {
  /** 1.3.0: the join tokens of `joins/tokens.ts`. */
  tokens: { term: { joinTokens: tree.relation } },
  /** 1.4.0: the fields of `new-fields.ts`. The copied deductible serves as their marker, because every plan has one. */
  fieldsSince14: { exists: { field: 'planCostShares_deductible' } },
  /**
   * 1.5.0: the fields of `joins/benefit-copies.ts` and `parts.ts`. A plan may have none of them, so a flag marks them.
   */
  fieldsSince15: { term: { hasNestedValues: true } },
  /**
   * 1.6.0: the `currentForms` of `entry-forms.ts`, and searchable fields of `own-amounts.ts`. Searches can do without
   * both.
   */
  entryForms: { term: { hasEntryForms: true } },
} as const;

export type FieldGroup = keyof typeof markers;

export type CountBounds = { readonly timeoutMs: number; readonly signal: AbortSignal };

// The cast is safe, because `markers` is a constant with exactly these keys.
export const fieldGroups = Object.keys(markers) as FieldGroup[];
const countEveryMs = 5_000;

/** Matches the plans that lack a group of fields, because an earlier version has indexed them. */
export const outdatedPlans = {
  bool: {
    filter: { term: { [joinField]: tree.relation } },
    must_not: { bool: { filter: Object.values(markers) } },
  },
};

/**
 * Knows which fields the live generation (the index that searches read) has on every plan. The mapping alone does not
 * tell: while an earlier version rebuilds the index, it also writes plans to the live generation, and they stay there
 * if that rebuild is abandoned. So the plans are counted. The epoch is a number that changes whenever the active
 * generations do. Within one epoch only one version writes, so fields that every plan has stay complete until the epoch
 * ends.
 */
export class IndexedFields {
  /** The fields that the mapping is known to have, and those with another type. `watchLiveFields` updates both. */
  mapped = new Set<string>();
  changed: readonly string[] = [];
  /** In the API, this returns `RefillGuard.settledEpoch`. */
  readEpoch = (): string | undefined => undefined;
  /** In the API, this returns `RefillGuard.generations`. */
  listReadable = (): readonly string[] => [];
  readonly #search: Client;
  readonly #index: string;
  #counted: { readonly epoch: string; readonly lacking: readonly FieldGroup[] } | undefined;
  /**
   * The groups that the latest count found lacking. Unlike `#counted`, this is also kept during a rebuild, and applies
   * in any epoch.
   */
  #lastLacking: readonly FieldGroup[] = [];
  #nextCountAtMs = 0;

  constructor(search: Client, index: string) {
    this.#search = search;
    this.#index = index;
  }

  /**
   * Whether every plan has a group of fields that only make a search faster. Answers from the last count, and starts
   * another if one is due.
   */
  has(group: FieldGroup): boolean {
    if (this.readEpoch() !== undefined && performance.now() >= this.#nextCountAtMs) {
      this.#nextCountAtMs = performance.now() + countEveryMs;
      // After an error, the last result still applies. Falling back to joins would only add to the load of a struggling
      // cluster.
      this.#findLacking({ timeoutMs: countEveryMs, signal: AbortSignal.timeout(countEveryMs) }).catch(
        () => {},
      );
    }
    return this.#isKnown(group);
  }

  /**
   * Like `has`, but counts now unless the group is known to be complete. Use it for fields that change a search's
   * result, which must not depend on when a process last counted. Throws `Failure('unavailable')`.
   */
  async hasNow(group: FieldGroup, bounds: CountBounds): Promise<boolean> {
    try {
      return (await this.listLacking([group], bounds)).length === 0;
    } catch (error) {
      // If the group was lacking at the last count, assume that it still is. Until the rebuild ends, a failed count
      // must not fail a search that an earlier version would answer.
      if (error instanceof Failure && this.#lastLacking.includes(group)) return false;
      throw error;
    }
  }

  /** Returns those of the groups that some plan lacks. Counts only if that is not known. Throws `Failure('unavailable')`. */
  async listLacking(groups: readonly FieldGroup[], bounds: CountBounds): Promise<FieldGroup[]> {
    if (groups.every((group) => this.#isKnown(group))) return [];
    return (await this.#findLacking(bounds)).filter((group) => groups.includes(group));
  }

  #isKnown(group: FieldGroup): boolean {
    return this.#counted?.lacking.includes(group) === false && this.#counted.epoch === this.readEpoch();
  }

  async #findLacking({ timeoutMs, signal }: CountBounds): Promise<FieldGroup[]> {
    const epoch = this.readEpoch();
    const query = { term: { [joinField]: tree.relation } };
    const aggs = { plans: { filters: { filters: { all: query, ...markers } } } };
    const options = { size: 0, timeout: `${timeoutMs}ms`, allow_partial_search_results: false };
    type Counts = { plans: { buckets: Record<string, { doc_count: number }> } };
    const send = (index: string[]) =>
      this.#search.search<never, Counts>({ index, query, aggs, ...options }, { signal });
    // Nodes apply a move of the alias one after the other, so a search may read another generation than this count.
    // Therefore, every generation that it may read is counted.
    const answer = send([this.#index, ...this.listReadable()]).catch((error) => {
      if (!(error instanceof errors.ResponseError) || hasFullQueue(error.body)) throw error;
      // A generation may have been deleted meanwhile, which shows as a missing index or as a failed shard.
      return send([this.#index]);
    });
    const { timed_out, aggregations } = await mapSearchErrors(answer);
    if (timed_out) throw new Failure('unavailable', 'The search took too long. Try again.');
    const count = (name: string) => aggregations?.plans.buckets[name]?.doc_count ?? 0;
    const lacking = fieldGroups.filter((group) => count(group) < count('all'));
    // An empty index proves nothing, because an earlier version may be about to fill it.
    this.#counted = epoch === undefined || count('all') === 0 ? undefined : { epoch, lacking };
    this.#lastLacking = lacking;
    return lacking;
  }
}
