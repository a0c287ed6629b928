import type { Quote } from '../../../../src/plan/types.ts';
import { client, take, useLoaded } from '../../../../web/api.ts';

/** Returns the year of a quote and the others for which its county has plans, newest first. */
export function useYears(quote: Quote | undefined): number[] {
  const county = quote?.county ?? '';
  const found = useLoaded(async (signal) => {
    if (county === '') return [];
    const { items } = await take(client.GET('/v1/places', { params: { query: { q: county } }, signal }));
    return items.find((place) => place.county === county)?.planYears;
  }, county);
  const others = found.isOld ? [] : (found.value ?? []);
  return quote === undefined ? [] : [...new Set([quote.planYear, ...others])].toSorted((a, b) => b - a);
}
