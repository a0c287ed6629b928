import type { Search } from './client.ts';
import { changeSetField, type RevisionFilter, toQuery } from './history-index.ts';
import { type Page, type PageBounds, readHits } from './pages.ts';

/**
 * A summary of a change set: writes that share an ID, such as those of one transaction or import, so that they can be
 * listed and undone together.
 */
export interface ChangeSet {
  readonly id: string;
  readonly org: string;
  readonly reason: string | undefined;
  readonly actors: readonly string[];
  /** For each actor, its most frequent name, or else the actor itself. */
  readonly actorNames: readonly string[];
  readonly firstMs: number;
  readonly lastMs: number;
  /** The number of revisions by their operation. */
  readonly operations: Readonly<Record<string, number>>;
}

interface Terms<Inner = unknown> {
  readonly buckets: readonly (Inner & { readonly key: string; readonly doc_count: number })[];
  readonly sum_other_doc_count: number;
}

interface Summary {
  readonly reason: Terms;
  readonly actors: Terms<{ readonly name: Terms }>;
  readonly operations: Terms;
  readonly times: { readonly min: number; readonly max: number };
}

/**
 * A `terms` aggregation. Without the hint, Elasticsearch would first build global ordinals for the values of all
 * organizations.
 */
const countBy = (field: string, size: number) => ({ terms: { field, size, execution_hint: 'map' as const } });

const summary = {
  reason: countBy('statedByClient.reason', 1),
  actors: { ...countBy('actor', 5), aggs: { name: countBy('actorName', 1) } },
  operations: countBy('operation', 5),
  times: { stats: { field: 'at' } },
};

/** Clients choose the IDs, so an admin may see the same one in several organizations. */
const maxOrgsPerId = 10;

/**
 * Returns the newest change sets with a revision that matches, as of the last refresh. It finds their IDs first, because
 * an aggregation alone would keep a bucket for every change set there is. Throws `Failure('unavailable')`.
 */
export async function findChangeSets(
  search: Search,
  filter: RevisionFilter & { readonly isUndo?: boolean | undefined },
  bounds: PageBounds,
): Promise<Page<ChangeSet>> {
  const index = search.names.history;
  const kind = filter.isUndo
    ? { prefix: { [changeSetField]: 'undo-' } }
    : { exists: { field: changeSetField } };
  const newest = await readHits(search, bounds, {
    index,
    query: { bool: { filter: [toQuery(filter), kind] } },
    collapse: { field: changeSetField },
    sort: [{ revision: 'desc' }],
    _source: false,
  });
  const ids = newest.items.map(({ fields }) => String(fields?.[changeSetField]));
  if (ids.length === 0) return { items: [], more: false };
  const { aggregations } = await readHits(
    search,
    { ...bounds, limit: 0 },
    {
      index,
      query: toQuery({ org: filter.org, from: filter.from, changeSets: ids }),
      aggs: {
        sets: {
          ...countBy(changeSetField, ids.length),
          aggs: { orgs: { ...countBy('org', maxOrgsPerId), aggs: summary } },
        },
      },
      _source: false,
    },
  );
  // The cast states the result shape of the aggregations requested above.
  const { sets } = aggregations as { readonly sets: Terms<{ readonly orgs: Terms<Summary> }> };
  const found = sets.buckets
    .toSorted((a, b) => ids.indexOf(a.key) - ids.indexOf(b.key))
    .flatMap(({ key, orgs }) => orgs.buckets.map((bucket) => toChangeSet(key, bucket.key, bucket)));
  const lacksOrgs = sets.buckets.some(({ orgs }) => orgs.sum_other_doc_count > 0);
  return {
    items: found.slice(0, bounds.limit),
    more: newest.more || lacksOrgs || found.length > bounds.limit,
  };
}

function toChangeSet(id: string, org: string, { reason, actors, operations, times }: Summary): ChangeSet {
  return {
    id,
    org,
    reason: reason.buckets[0]?.key,
    actors: actors.buckets.map(({ key }) => key),
    actorNames: actors.buckets.map(({ key, name }) => name.buckets[0]?.key ?? key),
    firstMs: times.min,
    lastMs: times.max,
    operations: Object.fromEntries(operations.buckets.map(({ key, doc_count }) => [key, doc_count])),
  };
}
