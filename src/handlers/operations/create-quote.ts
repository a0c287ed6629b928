import { noYear } from '../../markets/sale.ts';
import { type Location, locate } from '../../places/locate.ts';
import { quote } from '../../plan/quote.ts';
import { findQuoteFaults } from '../../plan/quote-faults.ts';
import { problem } from '../../routes/answer.ts';
import type { Handlers } from '../../routes/generated/handlers.ts';
import type { components } from '../../routes/generated/types.ts';
import type { Context } from '../context.ts';
import { acquireSlot } from '../limits.ts';
import { decodeChangeToken } from '../revision-names.ts';
import { chooseOrg } from './markets.ts';

/** Counts each variant. A large county has about 200 plans a year, in up to seven variants. */
const maxPlans = 3_000;

/** `POST /v1/quotes`. The engines learn only the place and the year; nothing about the people leaves this process. */
export const createQuote: Handlers<Context>['createQuote'] = async (request, context) => {
  const { body, headers, principal } = request;
  const org = chooseOrg(context, principal, body.org);
  const errors = findQuoteFaults(body);
  if (errors.length > 0)
    return problem('invalid-body', { detail: 'Fix the problems listed in `errors`.', errors });
  const guess = await locate(body);
  if (guess.kind !== 'found') return askForPlace(guess);

  const token = decodeChangeToken(headers['change-token']);
  const markets = await context.markets.open(org, token, () => acquireSlot(context, 'searches', request));
  const statedYear =
    body.effectiveDate === undefined ? body.planYear : Number(body.effectiveDate.slice(0, 4));
  const planYear =
    statedYear ??
    (await markets.years(guess.county)).find((year) => year !== noYear) ??
    new Date().getUTCFullYear();

  // The Census Bureau's counties of a ZIP code are stored by state and year, which only the first guess tells.
  const counties =
    body.zipCode === undefined
      ? undefined
      : await markets.countiesOf({ org, state: guess.state, planYear }, body.zipCode);
  const place = counties === undefined ? guess : await locate(body, counties);
  if (place.kind !== 'found') return askForPlace(place);

  const market = await markets.market({ org, state: place.state, planYear }, place.county);
  if (market.cards.length > maxPlans) {
    const detail = 'This county has more than 3,000 plan variants in this year, which is too many to quote.';
    return problem('invalid-body', { detail });
  }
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
