import { toDollars } from '../../plan/cost-sharing.ts';
import type { Plan, QuoteItem } from '../../plan/types.ts';
import { toPremium } from '../parts.tsx';

/** One of the main amounts of a plan. Lists, comparisons and the page of a plan show the same ones. */
export interface Figure {
  readonly name: string;
  readonly text: string;
  readonly amount: number | undefined;
  readonly notes: readonly string[];
}

/** @param notes each a pattern and the amount for its `$`; left out if there is no amount */
function toFigure(
  name: string,
  amount: number | undefined,
  notes: Readonly<Record<string, number | undefined>> = {},
): Figure {
  return {
    name,
    amount,
    text: amount === undefined ? 'Unknown' : toDollars(amount),
    notes: Object.entries(notes).flatMap(([pattern, value]) =>
      value === undefined ? [] : [pattern.replace('$', () => toDollars(value))],
    ),
  };
}

/** Returns what a plan costs a household. */
export function listOfferFigures(item: QuoteItem, isDental: boolean): Figure[] {
  const premium = {
    name: 'Monthly premium',
    amount: item.netPremium,
    text: toPremium(item.netPremium),
    notes: item.credit > 0 ? [`${toPremium(item.premium)} before tax credit`] : [],
  };
  const deductible = toFigure('Deductible', item.deductible, {
    '$ per person': item.deductiblePerPerson,
    'Drugs: $': item.drugDeductible,
    'Drugs: $ per person': item.drugDeductiblePerPerson,
  });
  // The maximum of a dental plan protects only children, so it is no worst case.
  const maximum = toFigure(`Out-of-pocket maximum${isDental ? ' for children' : ''}`, item.outOfPocketLimit, {
    '$ per person': item.outOfPocketLimitPerPerson,
  });
  if (isDental) return [premium, deductible, maximum];
  const year = toFigure('Estimated yearly cost', item.yearlyCost, { '$ of it for care': item.careCost });
  return [premium, year, toFigure('Worst case', item.worstCase), deductible, maximum];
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
