/** The answer to `GET /v1/places`. */

import type { components } from '../../src/routes/generated/types.ts';
import type { Atlas } from '../places/locate.ts';
import { matchPlaces } from '../places/match-places.ts';

/** How many counties are checked for plans. The most common name, Franklin, matches fewer. */
const maxCandidates = 100;

/** @param findYears returns the plan years, newest first, of those counties that have plans */
export async function searchPlaces(
  atlas: Atlas,
  { q, limit }: { readonly q: string; readonly limit: number },
  findYears: (counties: readonly string[]) => Promise<ReadonlyMap<string, number[]>>,
): Promise<components['schemas']['Places']> {
  const places = (await matchPlaces(atlas, q)).slice(0, maxCandidates);
  const years = await findYears(places.map(({ county }) => county));
  const items = places
    .toSorted((a, b) => Number(years.has(b.county)) - Number(years.has(a.county)))
    .slice(0, limit)
    .map((place) => ({ ...place, planYears: years.get(place.county) ?? [] }));
  return { items };
}
