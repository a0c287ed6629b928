import { stringifyInSteps } from '../../json/stringify-in-steps.ts';
import { Failure } from '../../lib/failure.ts';
import { inTurns } from '../../lib/in-turns.ts';
import { counties, fipsOfState } from '../../places/counties.ts';
import { toMetal } from '../../plan/kind.ts';
import { findPositions } from '../../plan/position.ts';
import { Json } from '../../routes/answer.ts';
import type { Handlers } from '../../routes/generated/handlers.ts';
import type { Context } from '../context.ts';
import { acquireSlot } from '../limits.ts';
import { decodeChangeToken } from '../revision-names.ts';
import { chooseOrg } from './markets.ts';

const malformed = (detail: string) => new Failure('malformed-parameter', detail);

/** `GET` and `HEAD /v1/markets/{state}/{planYear}/positions` */
export const listPositions: Handlers<Context>['listPositions'] = async (request, context) => {
  const { params, query, headers, principal, signal } = request;
  const { state, planYear } = params;
  const { market, quarter, age, exchange, metalLevel, county } = query;
  const org = chooseOrg(context, principal, query.org);
  const fips = fipsOfState(state);
  if (fips === undefined) throw malformed(`There is no state ${state}. Use a postal code, such as TX.`);
  if (county !== undefined && counties.get(county)?.state !== state)
    throw malformed(`There is no county ${county} in ${state}. GET /v1/places finds counties by name.`);
  if (market === 'small-group' && quarter === undefined)
    throw malformed('Small-group rates change each quarter. Add quarter, from 1 to 4.');
  if (market === 'individual' && quarter !== undefined)
    throw malformed('Individual rates hold for the whole year. Remove quarter, or add market=small-group.');

  using _slot = acquireSlot(context, 'searches', request);
  const markets = await context.markets.open(org, decodeChangeToken(headers['change-token']), request);
  const name = { org, state, planYear };
  const current = await markets.stateMarket(name, fips, exchange);
  const previous = await markets.stateMarket({ ...name, planYear: planYear - 1 }, fips, exchange);
  const crosswalk = await markets.crosswalk(name);

  const metal = metalLevel === undefined ? undefined : toMetal(metalLevel);
  const isWanted = (each: string) => each.startsWith(county ?? fips);
  const choice = { state, market, quarter, age, exchange, metal, isWanted };
  const positions = await inTurns(findPositions(choice, current, previous, crosswalk), signal);
  if (positions === undefined)
    throw malformed('This market has too many plans and places to compare at once. Choose one county.');
  return { status: 200, headers: {}, body: new Json(await inTurns(stringifyInSteps(positions), signal)) };
};
