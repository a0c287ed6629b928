import { stringifyInSteps } from '../../json/stringify-in-steps.ts';
import { inTurns } from '../../lib/in-turns.ts';
import { findGroupFaults } from '../../plan/group-faults.ts';
import { quoteSmallGroup } from '../../plan/small-group.ts';
import type { GroupQuote } from '../../plan/types.ts';
import { Json } from '../../routes/answer.ts';
import type { Handlers } from '../../routes/generated/handlers.ts';
import type { components } from '../../routes/generated/types.ts';
import type { Context } from '../context.ts';
import { GroupMarkets } from '../groups/group-markets.ts';
import { quoteIchra } from '../groups/quote-ichra.ts';
import { acquireSlot } from '../limits.ts';
import { askForPlace, refuse } from '../quoting.ts';
import { decodeChangeToken } from '../revision-names.ts';
import { chooseOrg } from './markets.ts';

/** `POST /v1/group-quotes`. The engines learn only the counties and the year. */
export const createGroupQuote: Handlers<Context>['createGroupQuote'] = async (request, context) => {
  const { body, headers, principal, signal } = request;
  const org = chooseOrg(context, principal, body.org);
  const errors = findGroupFaults(body);
  if (errors.length > 0) return refuse(errors);

  using _slot = acquireSlot(context, 'searches', request);
  const reader = await context.markets.open(org, decodeChangeToken(headers['change-token']), request);
  const markets = new GroupMarkets(reader, org, body.planYear ?? Number(body.effectiveDate?.slice(0, 4)));
  if (body.kind === 'ichra') return await answer(await quoteIchra(body, markets, signal), signal);
  const place = await markets.locate(body);
  if (place.kind !== 'found') return askForPlace(place);
  const people = body.employees.reduce((sum, each) => sum + (each.people?.length ?? 0), 0);
  const market = await markets.charge(place, people);
  return await answer(await inTurns(quoteSmallGroup(body, market, place), signal), signal);
};

async function answer(quote: GroupQuote, signal: AbortSignal) {
  const text = await inTurns(stringifyInSteps(quote), signal);
  const body = new Json<components['schemas']['GroupQuote']>(text);
  return { status: 200, headers: { 'cache-control': 'no-store' }, body } as const;
}
