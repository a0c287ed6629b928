import { findCountyPlans } from '../es/lists/county-plans.ts';
import type { PageBounds } from '../es/pages.ts';
import { Failure } from '../lib/failure.ts';
import { inGroups } from '../lib/groups.ts';
import type { Plan } from '../plan/types.ts';
import { readUnindexed } from '../store/markets.ts';
import { readPlan } from '../store/reads.ts';
import type { Source } from './entry.ts';
import { isSoldIn, noYear, toSale } from './sale.ts';

/** Counts each variant. One search returns no more. */
export const maxCountyPlans = 9_999;
/** Bounds the memory that one load takes, whatever the size of the cache. */
export const maxCardBytes = 128 * 1024 * 1024;
/** Bounds the stored plans that a load holds in memory, and the time for which it keeps other requests waiting. */
const batchSize = 16;

export const tooManyPlans = (): Failure =>
  new Failure(
    'malformed-parameter',
    'This county has too many plans to price at once. Specify one planYear and one org.',
  );

/** Other requests may wait for a load, so none of them can cancel its search. */
export const toBounds = ({ searchTimeoutMs }: Source): PageBounds => ({
  limit: maxCountyPlans,
  timeoutMs: searchTimeoutMs,
  signal: new AbortController().signal,
});

/**
 * Calls `take` with the year of each plan that is sold in a county, apart from those in `source.changed`.
 *
 * The order matters. A plan that Redis does not list as unindexed is in the index by the time of the search, unless it
 * has changed since, and then the tail delivers it.
 */
export async function findPlans(
  source: Source,
  county: string,
  planYear: number | undefined,
  take: (id: string, planYear: number) => void,
): Promise<void> {
  const { store, search, org, changed, unindexed } = source;
  const ids = await unindexed.listIds(() => readUnindexed(store, org), changed);
  const unread = [...ids].filter((id) => !unindexed.has(id));
  await readPlans(source, unread, (id, plan) => unindexed.set(id, toSale(plan)));

  const bounds = toBounds(source);
  const indexed = await findCountyPlans(search, { org, county, planYear: planYear || undefined }, bounds);
  if (indexed.more) throw tooManyPlans();

  const years = new Map<string, number>();
  for (const hit of indexed.items) years.set(hit.objectId, hit.planYear ?? noYear);
  for (const id of ids) {
    const sale = unindexed.get(id);
    if (isSoldIn(sale, county)) years.set(id, sale.planYear);
    else years.delete(id);
  }
  for (const [id, year] of years) {
    if (changed.has(id) || (planYear !== undefined && year !== planYear)) years.delete(id);
  }
  if (years.size > maxCountyPlans) throw tooManyPlans();
  for (const [id, year] of years) take(id, year);
}

/** Reads plans from Redis, apart from those in `source.changed`. A plan that is not stored is undefined. */
export async function readPlans(
  { store, org, changed }: Source,
  ids: readonly string[],
  take: (id: string, plan: Plan | undefined) => void,
): Promise<void> {
  const caller = { org, all: org === undefined };
  for (const batch of inGroups(ids, batchSize)) {
    const stored = await Promise.all(batch.map((id) => readPlan(store, caller, id)));
    for (const [index, id] of batch.entries()) {
      const body = stored[index]?.body;
      if (!changed.has(id)) take(id, body === undefined ? undefined : JSON.parse(body));
    }
  }
}
