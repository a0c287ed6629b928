import type { Search } from '../../../../src/es/client.ts';
import {
  findRevisions,
  type HistoryScope,
  type RevisionFilter,
  refreshHistory,
  toClauses as toAllClauses,
} from '../../../../src/es/history-index.ts';
import type { PageBounds } from '../../../../src/es/pages.ts';
import { mapSearchErrors } from '../../../../src/es/search-errors.ts';

export * from '../../../../src/es/history-index.ts';

/** Returns the number of each plan's newest revision below the given one. Leaves out plans that have none. */
export async function findPreviousRevisions(
  search: Search,
  scope: HistoryScope,
  later: readonly { readonly objectId: string; readonly revision: number }[],
  bounds: Omit<PageBounds, 'limit'>,
): Promise<Map<string, number>> {
  const previous = new Map<string, number>();
  for (const { objectId, revision } of later.toSorted((a, b) => a.revision - b.revision)) {
    const filter = { ...scope, plans: [objectId], before: `${revision}` };
    const { items } = await findRevisions(search, filter, { ...bounds, limit: 1 });
    if (items[0] !== undefined) previous.set(objectId, items[0].revision);
  }
  return previous;
}

type Clause = Exclude<ReturnType<typeof toAllClauses>[number], { term: { actor: string } }>;

export function toClauses(filter: Omit<RevisionFilter, 'actor'>): Clause[] {
  // Only a filter with an actor gets a clause for one.
  return toAllClauses(filter) as Clause[];
}

/**
 * Whether a later commit directly followed an earlier one, so that the store had lost this revision. Throws `Failure`.
 *
 * @param after only commits after this revision count
 */
export async function isSkipped(search: Search, revision: number, after = 0): Promise<boolean> {
  const filter = [
    { range: { revision: { gt: Math.max(revision, after) } } },
    { range: { previous: { lt: revision } } },
  ];
  const { count } = await mapSearchErrors(
    search.count({ index: search.names.history, query: { bool: { filter } } }),
  );
  return count > 0;
}

/** The newest revision of a plan. */
export interface Newest {
  readonly plan: string;
  readonly revision: number;
  readonly isDeletion: boolean;
}

const pagePlans = 1_000;

/** Yields the newest revision of every plan. Throws `Failure('unavailable')`. */
export async function* readNewest(search: Search): AsyncGenerator<readonly Newest[]> {
  await refreshHistory(search);
  const revision = { max: { field: 'revision' } };
  for (let after: { readonly plan: string } | undefined; ; ) {
    const { aggregations = {} } = await mapSearchErrors(
      search.search({
        index: search.names.history,
        size: 0,
        track_total_hits: false,
        allow_partial_search_results: false,
        aggs: {
          plans: {
            composite: {
              size: pagePlans,
              sources: [{ plan: { terms: { field: 'plan' } } }],
              ...(after !== undefined && { after }),
            },
            aggs: { revision, deleted: { filter: { term: { operation: 'delete' } }, aggs: { revision } } },
          },
        },
      }),
    );
    // The results of the aggregations above.
    const { buckets, after_key: next } = aggregations['plans'] as unknown as {
      readonly buckets: readonly (Maximum & { readonly key: { plan: string }; readonly deleted: Maximum })[];
      readonly after_key?: { readonly plan: string };
    };
    yield buckets.map(({ key, revision: { value }, deleted }) => {
      return { plan: key.plan, revision: Number(value), isDeletion: deleted.revision.value === value };
    });
    if (next === undefined) return;
    after = next;
  }
}

interface Maximum {
  readonly revision: { readonly value: number | null };
}
