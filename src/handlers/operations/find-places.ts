import { findCountyYears } from '../../es/lists/county-years.ts';
import { loadZipCodes } from '../../places/load-zip-codes.ts';
import type { Atlas } from '../../places/locate.ts';
import { searchPlaces } from '../../quoting/places.ts';
import type { Handlers } from '../../routes/generated/handlers.ts';
import { type Context, toCaller } from '../context.ts';
import { acquireSlot } from '../limits.ts';
import { decodeChangeToken } from '../revision-names.ts';

/** `GET` and `HEAD /v1/places` */
export const findPlaces: Handlers<Context>['findPlaces'] = async (request, context) => {
  const { query, headers, principal, signal } = request;
  const caller = toCaller(context, principal);
  using _slot = acquireSlot(context, 'searches', request);
  await context.waits.untilVisible('search', caller, decodeChangeToken(headers['change-token']), signal);
  const { org } = caller;
  // Only a ZIP code needs the store.
  let declared: Atlas | undefined;
  const atlas: Atlas = {
    zipCodes: loadZipCodes,
    async countiesOf(state, zipCode) {
      if (org === undefined) return [];
      declared ??= (await context.markets.openLatest(org, request)).toMarkets(org);
      return declared.countiesOf(state, zipCode);
    },
  };
  const bounds = { timeoutMs: context.searchTimeoutMs, signal };
  const visible = caller.all ? undefined : org;
  const findYears = (counties: readonly string[]) =>
    findCountyYears(context.search, visible, counties, bounds);
  const confirmComplete = await context.refills.requireComplete(visible);
  const body = await searchPlaces(atlas, query, findYears);
  await confirmComplete();
  return { status: 200, headers: {}, body };
};
