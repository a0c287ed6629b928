import { findNewestYear } from '../../es/lists/county-plans.ts';
import { type Location, locate } from '../../places/locate.ts';
import { quote } from '../../plan/quote.ts';
import { findQuoteFaults } from '../../plan/quote-faults.ts';
import { problem } from '../../routes/answer.ts';
import type { Handlers } from '../../routes/generated/handlers.ts';
import type { components } from '../../routes/generated/types.ts';
import { readDeclaration } from '../../store/markets.ts';
import { type Context, toCaller } from '../context.ts';
import { acquireSlot } from '../limits.ts';
import { readMarket } from '../quotes/read-market.ts';
import { decodeChangeToken } from '../revision-names.ts';
import { chooseOrg } from './markets.ts';

/** `POST /v1/quotes`. The engines learn only the place and the year; nothing about the people leaves this process. */
export const createQuote: Handlers<Context>['createQuote'] = async (request, context) => {
  const { body, headers, principal, signal } = request;
  const org = chooseOrg(context, principal, body.org);
  const errors = findQuoteFaults(body);
  if (errors.length > 0)
    return problem('invalid-body', { detail: 'Fix the places listed in `errors`.', errors });
  const guess = await locate(body);
  if (guess.kind !== 'found') return askForPlace(guess);

  using _slot = acquireSlot(context, 'searches', request);
  const token = decodeChangeToken(headers['change-token']);
  await context.waits.untilVisible('search', toCaller(context, principal), token, signal);
  const bounds = { timeoutMs: context.searchTimeoutMs, signal };
  const statedYear =
    body.effectiveDate === undefined ? body.planYear : Number(body.effectiveDate.slice(0, 4));
  const planYear =
    statedYear ??
    (await findNewestYear(context.search, org, guess.county, bounds)) ??
    new Date().getUTCFullYear();

  // The Census Bureau's counties of a ZIP code are stored by state and year, which only the first guess tells.
  const { zipCodes } = await readDeclaration(context.store, { org, state: guess.state, planYear });
  const place = await locate(body, zipCodes?.find(({ zipCode }) => zipCode === body.zipCode)?.counties);
  if (place.kind !== 'found') return askForPlace(place);

  const market = await readMarket(context, { org, state: place.state, planYear }, place.county, signal);
  // The types differ only in properties that are undefined, which JSON leaves out.
  const answer = quote(body, market, place) as components['schemas']['Quote'];
  return { status: 200, headers: { 'cache-control': 'no-store' }, body: answer };
};

function askForPlace(location: Exclude<Location, { kind: 'found' }>) {
  const { detail } = location;
  if (location.kind === 'refused') {
    return problem('invalid-body', { detail, errors: [{ pointer: `/${location.property}`, detail }] });
  }
  return problem('invalid-body', {
    detail,
    errors: [{ pointer: '/county', detail }],
    counties: [...location.counties],
  });
}
