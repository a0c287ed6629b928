/** Upper estimates of the memory that loaded values take, with what the rules derive from them and remember. */
import type { PlanCard } from '../../src/plan/rating/rate-card.ts';
import type { CountyFile } from './format.ts';
import type { PackedTerms } from './packed-terms.ts';

/** In bytes, for one of each. Measured on Node.js 20, and rounded up. */
export const memory = {
  /** Of JSON, once it is parsed and indexed. */
  fileByte: 5,
  plan: 2_000,
  /** What a member pays for a service, which plans may share. */
  terms: 300,
  /** A rating area's rates for all ages, with and without tobacco. */
  rates: 1_000,
  /** A county's own copy of them, without the tables by age. */
  countyRates: 250,
  rateCard: 280,
  /** A county, a ZIP code, a plan or a benefit in a list or a map. */
  mapEntry: 64,
  zipCodeTable: 400_000,
  drug: { catalog: 400, search: 1_500 },
} as const;

const sum = <Item>(items: readonly Item[], weigh: (item: Item) => number) =>
  items.reduce((total, item) => total + weigh(item), 0);

export const weighPlans = (cards: readonly PlanCard[]): number =>
  new Set(cards.flatMap(({ benefits }) => Object.values(benefits))).size * memory.terms +
  sum(
    cards,
    ({ benefits, rates }) =>
      memory.plan +
      Object.keys(benefits).length * memory.mapEntry +
      sum(rates, ({ counties }) => memory.rates + counties.length * memory.mapEntry),
  );

/** For the cards of these terms, which are far slower to count. */
export const weighTerms = ({ terms, designs, plans }: PackedTerms): number =>
  terms.length * memory.terms +
  sum(designs, (design) => design.length * memory.mapEntry) +
  plans.length * memory.plan;

export const weighRates = ({ groups, rates }: CountyFile): number =>
  sum(groups, (group) => group.rates.length * memory.mapEntry) +
  sum(rates.flat(), ({ zipCodes = [] }) => memory.rates + zipCodes.length * memory.mapEntry);
