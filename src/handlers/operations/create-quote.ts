import { nextTurn } from '../../lib/in-turns.ts';
import type { MarketReader } from '../../markets/market-reader.ts';
import { noYear } from '../../markets/sale.ts';
import { locate } from '../../places/locate.ts';
import { parseObjectId } from '../../plan/id.ts';
import { isOfKind, quote } from '../../plan/quote.ts';
import { findQuoteFaults } from '../../plan/quote-faults.ts';
import { listPreviousPlans, renew } from '../../plan/renewal.ts';
import type { QuoteRequest, Renewal } from '../../plan/types.ts';
import type { Handlers } from '../../routes/generated/handlers.ts';
import type { components } from '../../routes/generated/types.ts';
import type { Context } from '../context.ts';
import { acquireSlot } from '../limits.ts';
import { askForPlace, readMarket, refuse, toAtlas } from '../quoting.ts';
import { decodeChangeToken } from '../revision-names.ts';
import { chooseOrg } from './markets.ts';

/** Each year that is tried as the default loads its plans. */
const maxYearsTried = 3;

/** `POST /v1/quotes`. The engines learn only the place and the year; nothing about the people leaves this process. */
export const createQuote: Handlers<Context>['createQuote'] = async (request, context) => {
  const { body, headers, principal } = request;
  const org = chooseOrg(context, principal, body.org);
  const errors = findQuoteFaults(body);
  if (errors.length > 0) return refuse(errors);

  const token = decodeChangeToken(headers['change-token']);
  const markets = await context.markets.open(org, token, request, () =>
    acquireSlot(context, 'searches', request),
  );
  const place = await locate(body, toAtlas(markets, org));
  if (place.kind !== 'found') return askForPlace(place);

  const { state, county } = place;
  const planYear = findStatedYear(body) ?? (await findDefaultYear(markets, county, body));
  const name = { org, state, planYear };
  const market = await readMarket(markets, name, county);
  const readBefore = () => readMarket(markets, { ...name, planYear: planYear - 1 }, county);
  let renewal: Renewal | undefined;
  if (body.currentPlan !== undefined) {
    const both = { state, now: market, before: await readBefore(), crosswalk: await markets.crosswalk(name) };
    const found = renew(body, body.currentPlan, both);
    if ('fault' in found) return refuse([{ pointer: '/currentPlan', detail: found.fault }]);
    renewal = found;
  }
  const previousPlans = body.include?.includes('previousPlans')
    ? listPreviousPlans(body, await readBefore())
    : undefined;
  // However many visitors ask at once, signed-in callers wait for at most one of their quotes.
  if (principal.isAnonymous) await nextTurn(request.signal);
  // The types differ only in properties that are undefined, which JSON leaves out.
  const answer = { ...quote(body, market, place), renewal, previousPlans } as components['schemas']['Quote'];
  return { status: 200, headers: { 'cache-control': 'no-store' }, body: answer };
};

function findStatedYear({ effectiveDate, planYear, currentPlan = '' }: QuoteRequest): number | undefined {
  if (effectiveDate !== undefined) return Number(effectiveDate.slice(0, 4));
  const currentYear = parseObjectId(currentPlan)?.planYear;
  return planYear ?? (currentYear === undefined ? undefined : currentYear + 1);
}

/** Next year's dental plans, or the fictional examples, must not hide this year's real health plans. */
async function findDefaultYear(
  markets: MarketReader,
  county: string,
  request: QuoteRequest,
): Promise<number> {
  const years = (await markets.years(county)).filter((year) => year !== noYear);
  let fictionalYear: number | undefined;
  for (const year of years.slice(0, maxYearsTried)) {
    const cards = await markets.cards(county, year);
    if (cards.some(({ plan }) => !plan.isFictional && isOfKind(plan, request))) return year;
    if (cards.every(({ plan }) => plan.isFictional)) fictionalYear ??= year;
  }
  return fictionalYear ?? years[0] ?? new Date().getUTCFullYear();
}
