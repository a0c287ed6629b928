/** An insurer's drug lists, opened for lookups. `DrugLists` in `openapi.yaml` describes how they are stored. */
import type { DrugLists } from '../types.ts';
import { findTierPrice, isExclusion, readTier, type TierPrice } from './tiers.ts';

export type Terms = DrugLists['terms'][number];

/** What a list says about a drug. */
export interface Listing extends Terms {
  readonly price: TierPrice;
  readonly isExcluded: boolean;
}

export interface DrugList {
  readonly date: string;
  readonly isPartial: boolean;
  find(rxcui: string): Listing | undefined;
}

/** By HIOS plan ID, without the variant. */
export type ListsByPlan = ReadonlyMap<string, DrugList>;

/** Returns the insurer's ID and the state of a HIOS plan ID without a variant; undefined for any other ID. */
export function parsePlanId(planId: string): { issuerId: string; state: string } | undefined {
  const [, issuerId, state] = /^(\d{5})([A-Z]{2})\d{7}$/.exec(planId) ?? [];
  return issuerId === undefined || state === undefined ? undefined : { issuerId, state };
}

/** @param stored lists in which `findListFaults` finds nothing */
export function openLists(stored: DrugLists): ListsByPlan {
  const { date, isPartial = false } = stored;
  let rxcui = 0;
  const rxcuis = Float64Array.from(stored.rxcuiSteps, (step) => {
    rxcui += step;
    return rxcui;
  });
  const allTerms = stored.terms;
  const byPlan = new Map<string, DrugList>();
  for (const { planIds, terms } of stored.lists) {
    const positions = Uint16Array.from(terms);
    let listings: ReadonlyMap<number, Listing> | undefined;
    const find = (code: string) => {
      listings ??= toListings(allTerms, new Set(positions));
      return listings.get(positions[findSorted(rxcuis, Number(code))] ?? 0);
    };
    const list = { date, isPartial, find };
    for (const planId of planIds) byPlan.set(planId, list);
  }
  return byPlan;
}

/** What a tier means depends on the other tiers of the same list. */
function toListings(allTerms: readonly Terms[], used: ReadonlySet<number>): Map<number, Listing> {
  const own = allTerms.flatMap((terms, at) => (used.has(at + 1) ? [[at + 1, terms] as const] : []));
  const names = new Set(own.flatMap(([, { tiers }]) => tiers));
  const others = [...names].map(readTier);
  return new Map(
    own.map(([position, terms]) => {
      const tiers = terms.tiers.map(readTier);
      const [tier, second] = tiers;
      const price = tier === undefined || second !== undefined ? [] : findTierPrice(tier, others);
      return [position, { ...terms, price, isExcluded: tiers.some(isExclusion) }];
    }),
  );
}

/** Returns the position of a value, or -1. */
function findSorted(values: Float64Array, value: number): number {
  let [low, high] = [0, values.length - 1];
  while (low <= high) {
    const middle = (low + high) >> 1;
    const found = values[middle] ?? 0;
    if (found === value) return middle;
    if (found < value) low = middle + 1;
    else high = middle - 1;
  }
  return -1;
}

/** Real lists have up to seven. Each is compared with the others. */
const maxTiers = 50;

/** Returns what is wrong with lists that fit their schema. */
export function findListFaults(
  { rxcuiSteps, terms: allTerms, lists }: DrugLists,
  issuerId: string,
  state: string,
): { pointer: string; detail: string }[] {
  const faults: { pointer: string; detail: string }[] = [];
  const add = (pointer: string, detail: string) => faults.push({ pointer, detail });
  if (new Set(allTerms.flatMap(({ tiers }) => tiers)).size > maxTiers)
    add('/terms', `must have at most ${maxTiers} different tiers`);
  const seen = new Set<string>();
  for (const [at, { planIds, terms }] of lists.entries()) {
    if (terms.length !== rxcuiSteps.length) add(`/lists/${at}/terms`, 'must be as long as rxcuiSteps');
    else if (terms.some((position) => position > allTerms.length))
      add(`/lists/${at}/terms`, `must not exceed ${allTerms.length}, the number of terms`);
    else if (terms.every((position) => position === 0)) add(`/lists/${at}/terms`, 'must list a drug');
    if (planIds.some((planId) => !planId.startsWith(issuerId + state)))
      add(`/lists/${at}/planIds`, `must begin with ${issuerId}${state}`);
    if (planIds.some((planId) => seen.has(planId)))
      add(`/lists/${at}/planIds`, 'must not have a plan that an earlier list has');
    for (const planId of planIds) seen.add(planId);
  }
  return faults;
}
