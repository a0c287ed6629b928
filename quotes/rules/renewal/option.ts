/** An alternative as it may be told: its amounts in whole dollars, and what a switch to it gives up. */

import { toMetal } from '../../../src/plan/kind.ts';
import { roundToTen } from '../../../src/plan/money.ts';
import type { Alternative, Quote, QuoteItem, Renewal } from '../../../src/plan/types.ts';
import { isUncoveredSpecialty, toWholeWorstCase } from '../drugs/notes.ts';
import { roundEstimate } from '../expected/notes.ts';

/** `costOfSameInsurer`: the cheapest of the other plans of the household's own insurer. */
export type OptionRule = Alternative['rules'][number] | 'costOfSameInsurer';

/** In an alternative's rules, "another insurer" is another than the first alternative's, which may be the household's own. */
const ofOwnInsurer: Partial<Record<OptionRule, OptionRule>> = {
  similarOfAnotherInsurer: 'similarOfSameInsurer',
  costOfAnotherInsurer: 'costOfSameInsurer',
};

export interface Option extends Pick<Alternative, 'item'> {
  readonly rules: readonly OptionRule[];
  readonly isSimilar: boolean;
  /** Whether its metal level differs from the successor's, or else from the current plan's. */
  readonly isOtherLevel: boolean;
  /** Against that same plan. */
  readonly losses: readonly Loss[];
  readonly heldDeductible: number | undefined;
  readonly premium: number | undefined;
  /** Against today's premium. */
  readonly increase: number | undefined;
  /** Against the successor, and negative if this plan costs more: a month's premium, and the expected cost of all months. */
  readonly monthlySaving: number | undefined;
  readonly yearlySaving: number | undefined;
  /** How much higher its worst case is than the successor's. */
  readonly worstCaseIncrease: number | undefined;
}

/** `network`: another insurer or type of plan has other doctors. `out-of-network`: only a PPO pays for the rest. */
export type Loss = 'deductible' | 'network' | 'out-of-network' | 'hsa';

/** The one amount to lead with. */
export type Saving =
  /** `premium`: for a month. `total`: for all of the quote's months, counting care. */
  | { readonly kind: 'premium' | 'total'; readonly amount: number }
  /** The successor lacks a specialty drug, whose price is too rough to name. */
  | { readonly kind: 'drug'; readonly amount?: undefined };

export const round = (dollars: number | undefined) => dollars && Math.round(dollars);

export const subtract = (a: number | undefined, b: number | undefined) =>
  a === undefined || b === undefined ? undefined : a - b;

/** The typical price of a specialty drug cancels out only if both plans lack the drug. */
const differInSpecialtyDrugs = ({ drugs = [] }: QuoteItem, other: QuoteItem): boolean =>
  `${drugs.map(isUncoveredSpecialty)}` !== `${other.drugs?.map(isUncoveredSpecialty) ?? []}`;

/** Care in such a plan costs less than shown, so a saving against it would be overstated. */
export const lacksVariant = ({ notes = [] }: QuoteItem): boolean =>
  notes.some(({ code }) => code === 'missing-variant');

export function toOption(
  { item, rules }: Alternative,
  { renewal, subsidy }: Pick<Quote, 'subsidy'> & { readonly renewal: Renewal },
): Option {
  const premium = subsidy === undefined || subsidy.credit !== undefined ? round(item.netPremium) : undefined;
  const monthlySaving = subtract(round(renewal.netPremium), premium);
  const { item: successor } = renewal;
  const isComparable =
    successor !== undefined &&
    monthlySaving !== undefined &&
    !differInSpecialtyDrugs(item, successor) &&
    (lacksVariant(item) || !lacksVariant(successor));
  const compare = (read: (plan: QuoteItem) => number | undefined) =>
    isComparable ? subtract(read(item), read(successor)) : undefined;
  const costIncrease = compare((plan) => roundEstimate(plan.expectedYearlyCost, plan));
  const held = successor ?? renewal.previous;
  const losses: Record<Loss, boolean> = {
    deductible: (subtract(item.deductible, held.deductible) ?? 0) > 0,
    network: item.issuer?.toLowerCase() !== held.issuer?.toLowerCase() || item.planType !== held.planType,
    'out-of-network': held.planType === 'PPO' && item.planType !== 'PPO',
    hsa: held.isHsaEligible === true && !item.isHsaEligible,
  };
  const isOwn =
    item.issuer !== undefined && item.issuer.toLowerCase() === renewal.previous.issuer?.toLowerCase();
  return {
    item,
    rules: isOwn ? rules.map((rule) => ofOwnInsurer[rule] ?? rule) : rules,
    isSimilar: rules.some((rule) => rule.startsWith('similar')),
    isOtherLevel: toMetal(item.metalLevel ?? '') !== toMetal(held.metalLevel ?? ''),
    losses: (Object.keys(losses) as Loss[]).filter((loss) => losses[loss]),
    heldDeductible: held.deductible,
    premium,
    increase: subtract(premium, round(renewal.previous.netPremium)),
    monthlySaving,
    yearlySaving: costIncrease && roundToTen(-costIncrease),
    worstCaseIncrease: compare((plan) => round(toWholeWorstCase(plan))),
  };
}

/** The premium is certain and the total is not, so the premium is named if it is within this share of the total. */
const premiumTolerance = 0.2;

export function findSaving(
  { item, monthlySaving, yearlySaving }: Option,
  renewal: Renewal,
): Saving | undefined {
  if (renewal.item === undefined || monthlySaving === undefined) return undefined;
  if (differInSpecialtyDrugs(item, renewal.item)) return { kind: 'drug' };
  const inPremiums = (item.months ?? 12) * monthlySaving;
  const total = yearlySaving ?? inPremiums;
  return Math.abs(inPremiums - total) <= premiumTolerance * total
    ? { kind: 'premium', amount: monthlySaving }
    : { kind: 'total', amount: total };
}
