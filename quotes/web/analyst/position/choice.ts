/** What an analyst has chosen, from the address, and the request for it. */

import { states } from '../../../../src/plan/states.ts';
import type { Query } from '../../../../web/address/query.ts';
import { client, listPlans, take, toAssetUrl } from '../../../../web/api.ts';
import { readAges } from '../../address/shopper.ts';
import { type Sort, sorts } from './rows.ts';

/** Keyed by their value in the address. A small-group market is always for one quarter. */
export const markets = {
  '': 'Individual',
  q1: 'Small group, Q1',
  q2: 'Small group, Q2',
  q3: 'Small group, Q3',
  q4: 'Small group, Q4',
} as const;

export const allLevels = 'all';

export function readChoice(query: Query) {
  const [age = 0] = readAges(query);
  const [issuer, percent] = [query.get('whatIfIssuer'), Number(query.get('whatIfPercent'))];
  return {
    state: query.get('state'),
    planYear: query.get('planYear'),
    market:
      (Object.keys(markets) as (keyof typeof markets)[]).find((name) => query.has('market', name)) ?? '',
    age,
    metal: query.get('metal') ?? 'Silver',
    county: query.get('county') ?? '',
    hasOffExchange: query.has('exchange', 'any'),
    whatIf: issuer && percent ? { issuer, percent } : undefined,
  };
}
export type Choice = ReturnType<typeof readChoice>;

export const readSort = (query: Query): Sort =>
  (Object.keys(sorts) as Sort[]).find((name) => query.has('sort', name)) ?? 'area';

/** The states and years that can be chosen. Without a choice, the state with the most plans counts, and its newest year. */
export async function loadOptions(chosenState: string | null, signal: AbortSignal) {
  const [{ facets }, allCounties] = await Promise.all([
    listPlans({ facets: ['state', 'planYear'], limit: 1 }, signal),
    fetch(toAssetUrl('counties.json'), { signal }).then(
      (response): Promise<Record<string, string>> => response.json(),
    ),
  ]);
  const stored = facets?.state?.map(({ value }) => value) ?? [];
  const state = chosenState ?? stored[0] ?? Object.keys(states)[0] ?? '';
  const inState = await listPlans({ state: [state], facets: ['planYear'], limit: 1 }, signal);
  // Plans need not name their state.
  const years = (inState.facets?.planYear?.length ? inState.facets : facets)?.planYear ?? [];
  const counties = Object.entries(allCounties).filter(([, name]) => name.endsWith(`, ${state}`));
  return {
    state,
    storedStates: stored,
    planYears: years.map(({ value }) => Number(value)).sort((a, b) => b - a),
    counties: new Map(counties.map(([county, name]) => [county, name.slice(0, -', TX'.length)])),
  };
}
export type Options = Awaited<ReturnType<typeof loadOptions>>;

export const choosePlanYear = ({ planYear }: Choice, { planYears }: Options): number =>
  Number(planYear ?? planYears[0] ?? new Date().getFullYear());

export function loadPositions(choice: Choice, options: Options, signal: AbortSignal) {
  const { market, age, metal, county, hasOffExchange, whatIf } = choice;
  const path = { state: options.state, planYear: choosePlanYear(choice, options) };
  const query = {
    age,
    ...(market !== '' && { market: 'small-group' as const, quarter: Number(market.slice(1)) }),
    ...(metal !== allLevels && { metalLevel: metal }),
    ...(county !== '' && { county }),
    ...(hasOffExchange && { exchange: 'any' as const }),
    ...(whatIf && { whatIfIssuer: whatIf.issuer, whatIfPercent: whatIf.percent }),
  };
  return take(client.GET('/v1/markets/{state}/{planYear}/positions', { params: { path, query }, signal }));
}
