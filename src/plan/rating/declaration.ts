/** Checks the plans of a county against those that were declared to be its state's whole market. */

import type { MarketDeclaration, PlanSource } from '../types.ts';
import type { Declaration, Market } from './market.ts';
import type { RateCard } from './rate-card.ts';

export type BenchmarkPlans = NonNullable<MarketDeclaration['benchmarkPlans']>;

/** The parts of a declaration that every quote reads. */
export type DeclaredPlans = Pick<MarketDeclaration, 'benchmarkPlans' | 'optionalPlans' | 'sources'>;

/** Returns the same market for the same list of cards. */
export type ToMarket = (county: string, cards: readonly RateCard[]) => Market;

/** A plan that is declared without counties may be sold in only a part of the state. */
export const listStatewidePlans = (groups: BenchmarkPlans): Set<string> =>
  new Set(groups.flatMap(({ counties, objectIds }) => (counties ? [] : objectIds)));

/**
 * Returns the groups with the optional plans in one of their own, which no county requires. Published folders store this
 * form, because readers of every version understand it.
 */
export function listBenchmarkGroups({
  benchmarkPlans = [],
  optionalPlans = [],
}: DeclaredPlans): BenchmarkPlans {
  if (benchmarkPlans.length === 0 || optionalPlans.length === 0) return benchmarkPlans;
  const optional = new Set(optionalPlans);
  return [
    ...benchmarkPlans.map((group) => ({
      ...group,
      objectIds: group.objectIds.filter((id) => !optional.has(id)),
    })),
    // A group's kind only matters for its missing plans.
    { kind: 'silver', counties: [], objectIds: optionalPlans },
  ];
}

/** Returns the plans that stay optional when these are declared, as the store would leave them. */
export function keepOptional({ optionalPlans = [] }: DeclaredPlans, declared: BenchmarkPlans): string[] {
  const required = new Set(declared.flatMap(({ objectIds }) => objectIds));
  return optionalPlans.filter((objectId) => !required.has(objectId));
}

const appliesTo = ({ counties }: { readonly counties?: readonly string[] }, county: string): boolean =>
  counties?.includes(county) ?? true;

type DeclaredSource = NonNullable<DeclaredPlans['sources']>[number];

/**
 * @param isSoldElsewhere whether one of the statewide plans has rates in this year, but none for this county
 * @param toSource for plans that may have changed since the declaration
 */
export function checkAgainst(
  { sources = [], ...plans }: DeclaredPlans,
  planYear: number,
  isSoldElsewhere: (objectId: string, county: string) => boolean,
  toSource: (declared: DeclaredSource, county: string, cards: readonly RateCard[]) => PlanSource = ({
    source,
  }) => source,
): ToMarket {
  const groups = listBenchmarkGroups(plans);
  const objectIds = new Set(groups.flatMap((group) => group.objectIds));
  const markets = new WeakMap<readonly RateCard[], Market>();

  function compare(county: string, cards: readonly RateCard[]): Declaration | undefined {
    const inCounty = groups.filter((group) => appliesTo(group, county));
    if (inCounty.length === 0) return undefined;
    const loadedIds = new Set(cards.map(({ plan }) => plan.objectId));
    const missing = { silver: [] as string[], dental: [] as string[] };
    for (const group of inCounty) {
      for (const id of group.objectIds) {
        if (loadedIds.has(id) || (group.counties === undefined && isSoldElsewhere(id, county))) continue;
        missing[group.kind].push(id);
      }
    }
    return { objectIds, missing };
  }

  function create(county: string, cards: readonly RateCard[]): Market {
    const declared = sources.find((each) => appliesTo(each, county));
    const source = declared && toSource(declared, county, cards);
    return { county, planYear, cards, declared: compare(county, cards), source };
  }

  return (county, cards) => {
    const market = markets.get(cards) ?? create(county, cards);
    markets.set(cards, market);
    return market;
  };
}
