import type { PageBounds } from '../../src/es/pages.ts';
import { Failure } from '../../src/lib/failure.ts';
import { inGroups } from '../../src/lib/groups.ts';
import { readUnindexed } from '../../src/store/markets.ts';
import { readPlan } from '../../src/store/reads.ts';
import { rareVariants } from '../quoting/markets.ts';
import type { IndexSource, Source } from './entry.ts';
import { countCountyPlans, findCountyPlans } from './queries/county-plans.ts';
import { isSoldIn, noYear, toSale } from './sale.ts';
import type { PlanVersion } from './shared-cards.ts';

/**
 * The maximum number of plans in a county and year, which is also the most that one search returns. Each variant of a
 * plan, such as its off-exchange version, counts separately.
 */
export const maxCountyPlans = 9_999;
/**
 * The maximum number of plans in a county across all years. A list request sends their IDs to Elasticsearch, which
 * accepts 65,536 (`index.max_terms_count`).
 */
export const maxPlansOfAllYears = 60_000;
/** The maximum size of the plan data in one cache entry. It bounds the memory of a load, however large the cache is. */
export const maxCardBytes = 128 * 1024 * 1024;
/** Plans per read from Redis. A load holds two batches in memory, and blocks the event loop while it parses one. */
const batchSize = 16;

export class TooManyPlans extends Failure {
  constructor() {
    super(
      'malformed-parameter',
      'This county has too many plans to price at once. Specify one planYear and one org.',
    );
  }
}

export const toBounds = ({ searchTimeoutMs, signal }: IndexSource): PageBounds => ({
  limit: maxCountyPlans,
  timeoutMs: searchTimeoutMs,
  signal,
});

/**
 * Calls `take` for each plan that is sold in a county, apart from those in `source.changed`. `isRare` says whether the
 * search index has it as one of the rarely quoted `rareVariants`.
 *
 * The index lags behind Redis, which lists the plans that are not indexed yet. That list must be read before the
 * search, or a plan that is indexed in between would be missed. A plan that changes after the list is read reaches the
 * cache through `Entry.apply`.
 */
export async function findPlans(
  source: Source,
  county: string,
  planYear: number | undefined,
  take: (id: string, planYear: number, isRare: boolean) => void,
): Promise<void> {
  const { store, search, org, changed, unindexed } = source;
  const ids = await unindexed.listIds(() => readUnindexed(store, org), changed);
  const unread = [...ids].filter((id) => !unindexed.has(id));
  await readPlans(source, unread, (id, version) => unindexed.set(id, toSale(version?.plan)));

  const maxPlans = planYear ? maxCountyPlans : maxPlansOfAllYears;
  const years = new Map<string, number>();
  const rare = new Set<string>();
  let after: string | undefined;
  do {
    const filter = { org, county, planYear: planYear || undefined, after, marked: rareVariants };
    const { items, more } = await findCountyPlans(search, filter, toBounds(source));
    for (const hit of items) {
      years.set(hit.objectId, hit.planYear ?? noYear);
      if (hit.isMarked && !ids.has(hit.objectId)) rare.add(hit.objectId);
    }
    if (years.size + Number(more) > maxPlans) throw new TooManyPlans();
    after = more ? items.at(-1)?.objectId : undefined;
  } while (after !== undefined);

  for (const id of ids) {
    const sale = unindexed.get(id);
    if (isSoldIn(sale, county)) years.set(id, sale.planYear);
    else years.delete(id);
  }
  for (const [id, year] of years) {
    if (changed.has(id) || (planYear !== undefined && year !== planYear)) years.delete(id);
  }
  if (years.size > maxPlans) throw new TooManyPlans();
  for (const [id, year] of years) take(id, year, rare.has(id));
}

/** Returns how many plans the index has in a county, by year. Undefined if it cannot tell. */
export const countPlans = (source: IndexSource, county: string) =>
  countCountyPlans(source.search, { org: source.org, county }, toBounds(source));

/** Reads plans from Redis, apart from those in `source.changed`. A plan that is not stored is undefined. */
export async function readPlans(
  { store, org, changed, signal }: Source,
  ids: readonly string[],
  take: (id: string, version: PlanVersion | undefined) => void,
): Promise<void> {
  const caller = { org, all: org === undefined };
  const batches = inGroups(ids, batchSize);
  const read = (batch: readonly string[] = []) => Promise.all(batch.map((id) => readPlan(store, caller, id)));
  signal.throwIfAborted();
  let next = read(batches[0]);
  for (const [at, batch] of batches.entries()) {
    const stored = await next;
    signal.throwIfAborted();
    // Redis reads the next plans while these are parsed. `next` needs a `catch` in case `take` throws.
    next = read(batches[at + 1]);
    next.catch(() => {});
    for (const [index, id] of batch.entries()) {
      const found = stored[index];
      if (!changed.has(id))
        take(id, found && { plan: JSON.parse(found.body), revision: Number(found.revision) });
    }
  }
}
