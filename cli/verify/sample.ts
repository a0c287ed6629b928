import plan from '../../examples/plan.json' with { type: 'json' };
import queries from '../../examples/seed-queries.json' with { type: 'json' };

/** The sample plan and the eight queries that find its objects. */
export interface Sample {
  readonly plan: typeof plan;
  readonly queries: typeof queries;
}

/** Returns the sample for an organization, with a prefix before the ID of each object. */
export function copySample(org: string, prefix: string): Sample {
  return JSON.parse(JSON.stringify({ plan, queries }), (key, value) => {
    if (key === '_org') return org;
    return key === 'objectId' || key === '_id' ? `${prefix}${value}` : value;
  });
}
