import { toDollars } from '../../plan/cost-sharing.ts';
import { fromCents, toCents } from '../../plan/money.ts';
import type { Plan, QuoteItem, Renewal } from '../../plan/types.ts';
import { toPremium } from '../parts.tsx';

/** One of the main amounts of a plan. Lists, comparisons and the page of a plan show the same ones. */
export interface Figure {
  readonly name: string;
  readonly text: string;
  readonly amount: number | undefined;
  readonly notes: readonly string[];
}

/** Each a text, and the amount for its `$`. */
type Notes = Readonly<Record<string, number | undefined>>;

/** Leaves out notes without an amount. */
const listNotes = (notes: Notes): string[] =>
  Object.entries(notes).flatMap(([text, amount]) =>
    amount === undefined ? [] : [text.replace('$', () => toDollars(amount))],
  );

function toFigure(name: string, amount: number | undefined, notes: Notes = {}): Figure {
  return {
    name,
    amount,
    text: amount === undefined ? 'Unknown' : toDollars(amount),
    notes: listNotes(notes),
  };
}

/** A family may have only an amount for each person. */
function toLimit(name: string, whole: number | undefined, perPerson: number | undefined): Figure {
  if (whole !== undefined || perPerson === undefined)
    return toFigure(name, whole, { '$ per person': perPerson });
  return { name, amount: undefined, text: toDollars(perPerson), notes: ['per person'] };
}

/** Returns what a plan costs a household. */
export function listOfferFigures(item: QuoteItem, isDental: boolean): Figure[] {
  const premium = {
    name: 'Monthly premium',
    amount: item.netPremium,
    text: toPremium(item.netPremium),
    notes: item.credit > 0 ? [`${toPremium(item.premium)} before credit`] : [],
  };
  const medical = toLimit('Deductible', item.deductible, item.deductiblePerPerson);
  const drugs = listNotes({
    'Drugs: $': item.drugDeductible,
    'Drugs: $ per person': item.drugDeductiblePerPerson,
  });
  const deductible = { ...medical, notes: [...medical.notes, ...drugs] };
  // The maximum of a dental plan protects only children, so it is no worst case.
  const maximumName = isDental ? 'Out-of-pocket maximum for children' : 'Out-of-pocket maximum';
  const maximum = toLimit(maximumName, item.outOfPocketLimit, item.outOfPocketLimitPerPerson);
  if (isDental) return [premium, deductible, maximum];
  const year = toFigure('Estimated yearly cost', item.yearlyCost, { '$ of it for care': item.careCost });
  return [premium, year, toFigure('Worst case', item.worstCase), deductible, maximum];
}

/** Returns the monthly premiums of both years after the credit, and the change. */
export function listRenewalFigures(renewal: Renewal): Figure[] {
  const { previous } = renewal;
  const toYear = (
    year: number,
    { premium, credit, netPremium }: Omit<Renewal['previous'], 'planYear' | 'objectId'>,
  ): Figure => ({
    name: `Monthly premium in ${year}`,
    amount: netPremium,
    text: netPremium === undefined ? 'Unknown' : toPremium(netPremium),
    notes: premium === undefined || credit === 0 ? [] : [`${toPremium(premium)} before credit`],
  });
  const before = toYear(previous.planYear, previous);
  if (renewal.objectId === undefined) return [before];
  const after = toYear(previous.planYear + 1, renewal);
  if (before.amount === undefined || after.amount === undefined) return [before, after];
  const amount = fromCents(toCents(after.amount) - toCents(before.amount));
  const sign = amount < 0 ? '−' : '+';
  const change = {
    name: 'Change per month',
    amount,
    text: amount === 0 ? 'None' : sign + toPremium(Math.abs(amount)),
    notes: amount === 0 ? [] : [`${sign}${toDollars(Math.abs(12 * amount))} a year`],
  };
  return [before, after, change];
}

/** Returns the limits of a plan as they are stored, for no household in particular. */
export function listPlanFigures({ planCostShares: limits }: Plan): Figure[] {
  return [
    toFigure('Deductible', limits.deductible, {
      'Family: $': limits.familyDeductible,
      'Drugs: $': limits.drugDeductible,
    }),
    toFigure('Out-of-pocket maximum', limits.outOfPocketLimit, {
      'Family: $': limits.familyOutOfPocketLimit,
    }),
  ];
}
