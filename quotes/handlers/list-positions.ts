import { chooseOrg } from '../../src/handlers/choose-org.ts';
import { acquireSlot } from '../../src/handlers/limits.ts';
import { decodeChangeToken } from '../../src/handlers/revision-names.ts';
import { inTurns } from '../../src/lib/in-turns.ts';
import { Json } from '../../src/routes/answer.ts';
import type { Handlers } from '../../src/routes/generated/handlers.ts';
import { rankPlans } from '../quoting/positions.ts';
import type { QuotingContext } from './context.ts';
import { stringifyInSteps } from './stringify-in-steps.ts';

/** `GET` and `HEAD /v1/markets/{state}/{planYear}/positions` */
export const listPositions: Handlers<QuotingContext>['listPositions'] = async (request, context) => {
  const { params, query, headers, principal, signal } = request;
  const org = chooseOrg(context, principal, query.org);
  using _slot = acquireSlot(context, 'searches', request);
  const reader = await context.markets.open(org, decodeChangeToken(headers['change-token']), request);
  const positions = await rankPlans(reader.toMarkets(org), { ...params, ...query });
  return { status: 200, headers: {}, body: new Json(await inTurns(stringifyInSteps(positions), signal)) };
};
