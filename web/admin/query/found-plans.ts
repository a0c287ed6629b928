/** Reads the result of a search for plans, whose hits bring their plans along. */
import { count } from '../../../src/lib/count.ts';
import type { components } from '../../../src/routes/generated/types.ts';
import type { Mark, PlanHits } from './hits.ts';

export type PlanSearchResult = components['schemas']['PlanSearchResult'];
type Hit = components['schemas']['PlanSearchHit'];

export interface FoundPlan extends PlanHits {
  readonly hit: Hit;
}

export function listPlans({ hits }: PlanSearchResult): FoundPlan[] {
  return hits.hits.map((hit) => {
    const innerIds = listInner(hit).map(({ _source }) => _source?.['objectId']);
    const marks = new Map<string, Mark>(innerIds.map((id) => [String(id), 'Inner hit']));
    marks.set(hit._id, 'Hit');
    const org = hit._source?.['_org'];
    return {
      planId: hit._id,
      org: typeof org === 'string' ? org : undefined,
      etag: `"${hit._version}"`,
      marks,
      hit,
    };
  });
}

function listInner({ inner_hits = {} }: Hit): Hit[] {
  // The contract leaves inner hits open. They have the shape of a search's own.
  const groups = Object.values(inner_hits) as Pick<PlanSearchResult, 'hits'>[];
  return groups.flatMap(({ hits }) => hits.hits.flatMap((hit) => [hit, ...listInner(hit)]));
}

/** Such as `2 plans`, or `10 of 4,200 plans`. */
export function countPlans({ hits: { hits, total } }: PlanSearchResult): string {
  if (total === undefined || (total.relation === 'eq' && total.value === hits.length))
    return hits.length === 0 ? 'No plans' : count(hits.length, 'plan');
  return `${hits.length} of ${total.relation === 'gte' ? 'at least ' : ''}${count(total.value, 'plan')}`;
}
