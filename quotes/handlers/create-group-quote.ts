import { chooseOrg } from '../../src/handlers/choose-org.ts';
import { acquireSlot } from '../../src/handlers/limits.ts';
import { decodeChangeToken } from '../../src/handlers/revision-names.ts';
import { inTurns } from '../../src/lib/in-turns.ts';
import { Json } from '../../src/routes/answer.ts';
import type { Handlers } from '../../src/routes/generated/handlers.ts';
import type { components } from '../../src/routes/generated/types.ts';
import { quoteGroup } from '../quoting/group.ts';
import type { QuotingContext } from './context.ts';
import { stringifyInSteps } from './stringify-in-steps.ts';

/** `POST /v1/group-quotes`. The engines learn only the counties and the year. */
export const createGroupQuote: Handlers<QuotingContext>['createGroupQuote'] = async (request, context) => {
  const { body, headers, principal, signal } = request;
  const org = chooseOrg(context, principal, body.org);
  using _slot = acquireSlot(context, 'searches', request);
  const reader = await context.markets.open(org, decodeChangeToken(headers['change-token']), request);
  const text = await inTurns(stringifyInSteps(await quoteGroup(reader.toMarkets(org), body)), signal);
  return {
    status: 200,
    headers: { 'cache-control': 'no-store' },
    body: new Json<components['schemas']['GroupQuote']>(text),
  };
};
