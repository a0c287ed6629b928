import { findCountyYears } from '../../es/lists/county-years.ts';
import { matchPlaces } from '../../places/match-places.ts';
import { loadZipCodes } from '../../places/zip-codes.ts';
import type { Handlers } from '../../routes/generated/handlers.ts';
import type { components } from '../../routes/generated/types.ts';
import { type Context, toCaller } from '../context.ts';
import { acquireSlot } from '../limits.ts';
import { decodeChangeToken } from '../revision-names.ts';

/** How many counties are checked for plans. The most common name, Franklin, matches fewer. */
const maxCandidates = 100;

/** `GET` and `HEAD /v1/places` */
export const findPlaces: Handlers<Context>['findPlaces'] = async (request, context) => {
  const { query, headers, principal, signal } = request;
  const caller = toCaller(context, principal);
  using _slot = acquireSlot(context, 'searches', request);
  await context.waits.untilVisible('search', caller, decodeChangeToken(headers['change-token']), signal);
  const zipCodes = await loadZipCodes();
  const org = caller.all ? undefined : caller.org;
  const bounds = { timeoutMs: context.searchTimeoutMs, signal };
  const find = async (censusCounties?: readonly string[]) => {
    const places = matchPlaces(zipCodes, query.q, censusCounties).slice(0, maxCandidates);
    const counties = places.map(({ county }) => county);
    const years = await findCountyYears(context.search, org, counties, bounds);
    return places
      .toSorted((a, b) => Number(years.has(b.county)) - Number(years.has(a.county)))
      .map((place) => ({ ...place, planYears: years.get(place.county) ?? [] }));
  };
  const guessed = await find();
  const censusCounties = await readCensusCounties(context, caller.org, guessed);
  const places = censusCounties === undefined ? guessed : await find(censusCounties);
  return { status: 200, headers: {}, body: { items: places.slice(0, query.limit) } };
};

/** The counties of a ZIP code are declared by state and year, which only its main county tells. */
async function readCensusCounties(
  { markets }: Context,
  org: string | undefined,
  places: readonly components['schemas']['Place'][],
): Promise<readonly string[] | undefined> {
  const main = places.find(({ zipCode }) => zipCode !== undefined);
  if (org === undefined || main?.zipCode === undefined) return undefined;
  const [planYear = new Date().getUTCFullYear()] = main.planYears;
  const reader = await markets.openLatest(org);
  return reader.countiesOf({ org, state: main.state, planYear }, main.zipCode);
}
