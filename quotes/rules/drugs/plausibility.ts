/**
 * Whether lists that were read from files can be believed. Half a list would say "not covered" for the other half. Ten
 * real lists of 2026, each with 3,500 drugs or more, pass these tests, and halves of them fail.
 */
import { groupBy } from '../../../src/lib/group-by.ts';
import type { DrugLists } from '../../../src/plan/types.ts';
import type { Catalog, CatalogDrug } from './catalog.ts';
import { ListBuilder } from './list-builder.ts';
import type { Terms } from './lists.ts';
import { countCommonBrands, findTierKinds } from './tier-kinds.ts';

type List = DrugLists['lists'][number];

/** One strength each of 40 common generics, from atorvastatin to citalopram. */
export const commonGenerics: readonly number[] = [
  259255, 197361, 892246, 197884, 979480, 861004, 866511, 859419, 199119, 310433, 251872, 197770, 863669,
  197732, 198211, 200031, 856364, 309362, 312938, 312504, 200224, 904458, 284245, 349332, 596926, 197319,
  895487, 856999, 314072, 152695, 904396, 198144, 310488, 349556, 198222, 197379, 310346, 197885, 993687,
  200371,
];

/** What a list has too few of. */
export interface Shortfall {
  readonly test: 'drugs' | 'common-generics' | 'common-brands' | 'targeted-drugs';
  readonly found: number;
  readonly least: number;
}

const countTargeted = (drugs: readonly CatalogDrug[]): number =>
  drugs.filter(({ isTargeted }) => isTargeted).length;

const testsOfNames = [
  { test: 'common-brands', least: 5, count: countCommonBrands },
  { test: 'targeted-drugs', least: 75, count: countTargeted },
] as const;

/** Returns the lists that seem to be incomplete. A test that not even the whole catalog would pass is left out. */
export function findShortLists(
  lists: DrugLists,
  { drugs }: Catalog,
): { readonly planIds: readonly string[]; readonly shortfalls: readonly Shortfall[] }[] {
  const possible = testsOfNames.filter(({ least, count }) => count([...drugs.values()]) >= least);
  return lists.lists.flatMap((list) => {
    const rows = toRows(lists, list);
    const known = [...rows.keys()].flatMap((rxcui) => drugs.get(`${rxcui}`) ?? []);
    const counts: Shortfall[] = [
      { test: 'drugs', found: rows.size, least: 2_500 },
      { test: 'common-generics', found: commonGenerics.filter((rxcui) => rows.has(rxcui)).length, least: 36 },
      ...possible.map(({ test, least, count }) => ({ test, found: count(known), least })),
    ];
    const shortfalls = counts.filter(({ found, least }) => found < least);
    return shortfalls.length === 0 ? [] : { planIds: list.planIds, shortfalls };
  });
}

export interface Loss {
  readonly planIds: readonly string[];
  readonly lost: number;
  readonly before: number;
}

/**
 * Returns the plans that would lose more than a tenth of their drugs, however many others they gain. A plan that no
 * longer has a list loses all.
 *
 * @param planIds the plans that still exist
 */
export function findLosses(earlier: DrugLists, next: DrugLists, planIds: ReadonlySet<string>): Loss[] {
  const nextByPlan = new Map(next.lists.flatMap((list) => list.planIds.map((id) => [id, list] as const)));
  return earlier.lists.flatMap((list) => {
    const rxcuis = [...toRows(earlier, list).keys()];
    const existing = list.planIds.filter((id) => planIds.has(id));
    return [...groupBy(existing, (id) => nextByPlan.get(id))].flatMap(([successor, ids]) => {
      const kept = successor && toRows(next, successor);
      const lost = rxcuis.filter((rxcui) => !kept?.has(rxcui)).length;
      return 10 * lost > rxcuis.length ? { planIds: ids, lost, before: rxcuis.length } : [];
    });
  });
}

export interface DoubtfulTier {
  readonly planIds: readonly string[];
  readonly tier: string;
  readonly drugs: number;
  /** How many of them need prior authorization. */
  readonly restricted: number;
}

const maxRestrictedFreeDrugs = 250;

/**
 * Preventive drugs rarely need prior authorization. A free tier that is full of such drugs probably holds costly ones, so
 * its name is taken out of that list. The drugs stay listed, and are estimated by their kind.
 */
export function dropDoubtfulTiers(lists: DrugLists): {
  readonly lists: DrugLists;
  readonly dropped: readonly DoubtfulTier[];
} {
  const byList = lists.lists.map((list) => findDoubtfulTiers(lists, list));
  const dropped = byList.flat();
  if (dropped.length === 0) return { lists, dropped };
  // Lists share their terms, and the same tier may be plausible in another list.
  const builder = new ListBuilder();
  for (const [at, list] of lists.lists.entries()) {
    const doubtful = new Set(byList[at]?.map(({ tier }) => tier));
    for (const [rxcui, terms] of toRows(lists, list)) {
      const kept = { ...terms, tiers: terms.tiers.filter((tier) => !doubtful.has(tier)) };
      for (const planId of list.planIds) builder.add(planId, rxcui, kept);
    }
  }
  return { lists: { ...lists, ...builder.build(lists.date) }, dropped };
}

function findDoubtfulTiers(lists: DrugLists, list: List): DoubtfulTier[] {
  const all = [...toRows(lists, list).values()];
  const names = new Set([...new Set(all)].flatMap(({ tiers }) => tiers));
  // Whether a tier is free does not depend on its drugs.
  return [...findTierKinds([...names], () => [])].flatMap(([tier, meaning]) => {
    if (meaning?.kind !== 'free') return [];
    const own = all.filter(({ tiers }) => tiers.includes(tier));
    const restricted = own.filter(({ needsPriorAuthorization }) => needsPriorAuthorization).length;
    const isDoubtful = restricted > Math.min(maxRestrictedFreeDrugs, own.length / 2);
    return isDoubtful ? { planIds: list.planIds, tier, drugs: own.length, restricted } : [];
  });
}

/** Returns the terms of each drug in one list, by its code. */
function toRows({ rxcuiSteps, terms }: DrugLists, list: List): Map<number, Terms> {
  const rows = new Map<number, Terms>();
  let rxcui = 0;
  for (const [at, step] of rxcuiSteps.entries()) {
    rxcui += step;
    const found = terms[(list.terms[at] ?? 0) - 1];
    if (found !== undefined) rows.set(rxcui, found);
  }
  return rows;
}
