import { type Context, toCaller } from '../../src/handlers/context.ts';
import { acquireSlot } from '../../src/handlers/limits.ts';
import { decodeChangeToken } from '../../src/handlers/revision-names.ts';
import { Failure } from '../../src/lib/failure.ts';
import type { Handlers } from '../../src/routes/generated/handlers.ts';
import type { MarketReader } from '../markets/market-reader.ts';
import { findCountyYears } from '../markets/queries/county-years.ts';
import { noYear } from '../markets/sale.ts';
import { loadZipCodes } from '../places/load-zip-codes.ts';
import type { Atlas } from '../places/locate.ts';
import { searchPlaces } from '../quoting/places.ts';
import type { QuotingContext } from './context.ts';

/** As in the contract. */
const maxYears = 20;

/** `GET` and `HEAD /v1/places`. Memory knows the years of the counties that were quoted, and the index those of all. */
export const findPlaces: Handlers<QuotingContext>['findPlaces'] = async (request, context) => {
  const { query, headers, principal, signal } = request;
  const caller = toCaller(context, principal);
  using _slot = acquireSlot(context, 'searches', request);
  await context.waits.untilVisible('search', caller, decodeChangeToken(headers['change-token']), signal);
  const { org } = caller;
  // Only a ZIP code needs the store.
  let reader: MarketReader | undefined;
  const atlas: Atlas = {
    zipCodes: loadZipCodes,
    async countiesOf(state, zipCode) {
      if (org === undefined) return [];
      reader ??= await context.markets.openLatest(org, request);
      return reader.toMarkets(org).countiesOf(state, zipCode);
    },
  };
  const visible = caller.all ? undefined : org;
  let lacking = {};
  const places = await searchPlaces(atlas, query, async (counties) => {
    const inMemory = visible === org && reader !== undefined ? findKnownYears(reader, counties) : undefined;
    if (inMemory?.areAll) return inMemory.years;
    try {
      return await findIndexedYears(context, visible, counties, signal);
    } catch (error) {
      if (signal.aborted || !(error instanceof Failure && error.code === 'unavailable')) throw error;
      const known = findKnownYears(await context.markets.openLatest(visible, request), counties);
      if (!known.areAll) lacking = { mayLackYears: true };
      return known.years;
    }
  });
  return { status: 200, headers: {}, body: { ...places, ...lacking } };
};

async function findIndexedYears(
  { refills, search, searchTimeoutMs }: Context,
  org: string | undefined,
  counties: readonly string[],
  signal: AbortSignal,
) {
  const confirmComplete = await refills.requireComplete(org);
  const years = await findCountyYears(search, org, counties, {
    timeoutMs: searchTimeoutMs,
    // The client would wait for each node that hangs.
    signal: AbortSignal.any([signal, AbortSignal.timeout(searchTimeoutMs + 1_000)]),
  });
  await confirmComplete();
  return years;
}

function findKnownYears(reader: MarketReader, counties: readonly string[]) {
  const known = counties.map((county) => ({ county, ...reader.knownYears(county) }));
  const sold = known.filter(({ years }) => years.length > 0);
  return {
    years: new Map(
      sold.map(({ county, years }) => [county, years.filter((year) => year !== noYear).slice(0, maxYears)]),
    ),
    areAll: known.every(({ areAll }) => areAll),
  };
}
