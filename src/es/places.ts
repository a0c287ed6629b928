/**
 * Where a plan is sold. The index has no rates: `quotes/markets/` calculates with those. Quotes also read an
 * index that is waiting for its rebuild. Such an index may have one nested document for each rating area, and ZIP codes
 * after a county's slash (see `placesMapping`), so the queries here work on that form, too.
 */
import type { Plan } from '../plan/types.ts';
import type { Query } from './client.ts';

/** The mapping of the field `premiums`. A place is a county, followed by a slash if rates cover only a part of it. */
export const placesMapping = { type: 'nested', properties: { places: { type: 'keyword' } } } as const;

export function listPlaces({ premiums = [] }: Plan): string[] {
  const places = new Set<string>();
  for (const { counties = [], zipCodes = {} } of premiums) {
    for (const county of counties) places.add(county);
    for (const county of Object.keys(zipCodes)) places.add(`${county}/`);
  }
  return [...places];
}

/** Returns a plan whose premiums also list the counties of which they cover only some ZIP codes. */
export function withPartialCounties(plan: Plan): Plan {
  const premiums = plan.premiums?.map(({ counties = [], zipCodes = {}, ...premium }) => ({
    ...premium,
    counties: [...counties, ...Object.keys(zipCodes)],
  }));
  return { ...plan, ...(premiums && { premiums }) };
}

// `ignore_unmapped` is set because another version's index may lack `premiums` until it is rebuilt.
const nested = (query: Query): Query => ({ nested: { path: 'premiums', query, ignore_unmapped: true } });
const partOf = (county: string): Query => ({ prefix: { 'premiums.places': `${county}/` } });

/** Matches plans that are sold in a county or in a part of it. */
export const soldIn = (county: string): Query =>
  nested({ bool: { should: [{ term: { 'premiums.places': county } }, partOf(county)] } });

/** Matches plans that are sold in a state, given by its two-digit FIPS code. */
export const soldInState = (fips: string): Query => nested({ prefix: { 'premiums.places': fips } });
