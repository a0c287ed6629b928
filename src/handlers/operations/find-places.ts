import { findCountyYears } from '../../es/lists/county-years.ts';
import { findCensusCounties } from '../../places/locate.ts';
import { matchPlaces, readZipCode } from '../../places/match-places.ts';
import { loadZipCodes } from '../../places/zip-codes.ts';
import type { Handlers } from '../../routes/generated/handlers.ts';
import { type Client, type Context, toCaller } from '../context.ts';
import { acquireSlot } from '../limits.ts';
import { toAtlas } from '../quoting.ts';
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
  const censusCounties = await readCensusCounties(context, request, caller.org, readZipCode(query.q));
  const places = matchPlaces(zipCodes, query.q, censusCounties).slice(0, maxCandidates);
  const years = await findCountyYears(
    context.search,
    org,
    places.map(({ county }) => county),
    bounds,
  );
  const items = places
    .toSorted((a, b) => Number(years.has(b.county)) - Number(years.has(a.county)))
    .slice(0, query.limit)
    .map((place) => ({ ...place, planYears: years.get(place.county) ?? [] }));
  return { status: 200, headers: {}, body: { items } };
};

async function readCensusCounties(
  { markets }: Context,
  client: Client,
  org: string | undefined,
  zipCode: string | undefined,
) {
  if (org === undefined || zipCode === undefined) return [];
  return findCensusCounties(toAtlas(await markets.openLatest(org, client), org), zipCode);
}
