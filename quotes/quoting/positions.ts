/** The answer to `GET /v1/markets/{state}/{planYear}/positions`. */
import { Failure } from '../../src/lib/failure.ts';
import { toMetal } from '../../src/plan/kind.ts';
import { counties, fipsOfState } from '../../src/plan/places/counties.ts';
import type { MarketPositions } from '../../src/plan/types.ts';
import type { operations } from '../../src/routes/generated/types.ts';
import { findPositions } from '../rules/position/position.ts';
import type { StateMarket } from '../rules/position/state-market.ts';
import { isChanged } from '../rules/position/what-if.ts';
import type { Markets } from './markets.ts';

type Parameters = operations['listPositions']['parameters'];
type Query = NonNullable<Parameters['query']>;

/** The parameters of the path and the query, with their defaults. */
export type PositionsRequest = Parameters['path'] &
  Query &
  Required<Pick<Query, 'age' | 'market' | 'exchange'>>;

const malformed = (detail: string) => new Failure('malformed-parameter', detail);

/** Throws `Failure`. */
export async function rankPlans(markets: Markets, request: PositionsRequest): Promise<MarketPositions> {
  const { state, planYear, market, quarter, age, exchange, metalLevel, county } = request;
  const fips = fipsOfState(state);
  if (fips === undefined) throw malformed(`There is no state ${state}. Use a postal code, such as TX.`);
  if (county !== undefined && counties.get(county)?.state !== state)
    throw malformed(`There is no county ${county} in ${state}. GET /v1/places finds counties by name.`);
  if (market === 'small-group' && quarter === undefined)
    throw malformed('Small-group rates change each quarter. Add quarter, from 1 to 4.');
  if (market === 'individual' && quarter !== undefined)
    throw malformed('Individual rates hold for the whole year. Remove quarter, or add market=small-group.');
  const { whatIfIssuer: issuer, whatIfPercent: percent } = request;
  const whatIf = issuer === undefined || percent === undefined ? undefined : { issuer, percent };
  if (whatIf === undefined && (issuer ?? percent) !== undefined)
    throw malformed('Send whatIfIssuer and whatIfPercent together.');

  const readYear = async (year: number): Promise<StateMarket> => {
    const toMarket = await markets.declaration(state, year);
    const read = (variant: '00' | '01') => markets.statePlans({ state, fips, planYear: year, variant });
    return {
      planYear: year,
      plans: [...(await read('01')), ...(exchange === 'any' ? await read('00') : [])],
      toMarket,
    };
  };
  const current = await readYear(planYear);
  if (whatIf !== undefined && !current.plans.some((plan) => isChanged(plan, whatIf)))
    throw malformed(`No ${planYear} health plan in ${state} is from the insurer in whatIfIssuer.`);
  const previous = await readYear(planYear - 1);
  const crosswalk = await markets.crosswalk(state, planYear);

  const metal = metalLevel === undefined ? undefined : toMetal(metalLevel);
  const isWanted = (each: string) => each.startsWith(county ?? fips);
  const nameCounty = (each: string) => counties.get(each)?.name ?? each;
  const choice = { state, market, quarter, age, exchange, metal, isWanted, nameCounty, whatIf };
  const positions = await markets.inTurns(findPositions(choice, current, previous, crosswalk));
  if (positions === undefined)
    throw malformed('This market has too many plans and places to compare at once. Choose one county.');
  return positions;
}
