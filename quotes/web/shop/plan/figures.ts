/** The main amounts of a plan. Its page, a comparison and the workbook show the same ones. */

import { toDollars } from '../../../../src/plan/care/cost-sharing.ts';
import { findKind } from '../../../../src/plan/kind.ts';
import type { Plan, Quote, QuoteItem } from '../../../../src/plan/types.ts';
import type { Query } from '../../../../web/address/query.ts';
import { t } from '../../../../web/language.ts';
import { toPremium } from '../../../../web/ui/parts.tsx';
import { lacksSpecialtyDrug, toWholeWorstCase } from '../../../rules/drugs/notes.ts';
import { toListedCost, toYearCosts } from '../../../rules/expected/year-costs.ts';
import type { Figure } from '../../ui/figures.tsx';
import type { TermName } from '../../ui/glossary.tsx';
import { describePeriod } from '../../ui/period.ts';
import { isBeforeCredit } from '../finder/notes.tsx';
import { type QuotedPlan, toRequest } from '../finder/quotes.ts';

type AmountText =
  | 'Family: {amount}'
  | 'Drugs: {amount}'
  | 'Drugs: {amount} per person'
  | '{amount} per person'
  | '{amount} of it for care';

/** Returns no note for an unknown amount. */
const note = (text: AmountText, amount: number | undefined): string[] =>
  amount === undefined ? [] : [t(text, { amount: toDollars(amount) })];

function toFigure(name: string, term: TermName, amount: number | undefined, notes: string[] = []): Figure {
  return { name, term, amount, text: amount === undefined ? t('Unknown') : toDollars(amount), notes };
}

/** For a family, a plan may state only a per-person amount. */
function toLimit(
  name: string,
  term: TermName,
  whole: number | undefined,
  perPerson: number | undefined,
): Figure {
  if (whole !== undefined || perPerson === undefined)
    return toFigure(name, term, whole, note('{amount} per person', perPerson));
  return { name, term, amount: undefined, text: toDollars(perPerson), notes: [t('per person')] };
}

export function toPremiumFigure(item: QuoteItem, quote: Quote): Figure {
  return {
    name: t('Monthly premium'),
    term: 'premium',
    amount: item.netPremium,
    text: toPremium(item.netPremium),
    notes: [
      ...(item.credit > 0 ? [t('{amount} before credit', { amount: toPremium(item.premium) })] : []),
      ...(isBeforeCredit(quote) ? [t('before any tax credit')] : []),
    ],
  };
}

/** Says so if a premium is not for everybody in the household. */
export function noteCovered({ people }: Quote): string[] {
  const covered = people.filter(({ isQuoted }) => isQuoted).length;
  return covered < people.length
    ? [t('for {covered} of {total} people', { covered, total: people.length })]
    : [];
}

function listYearFigures(item: QuoteItem, hasNamedCare: boolean): Figure[] {
  const costs = toYearCosts(item);
  const uncovered = item.uncoveredCost === undefined ? [] : [t('with what is not covered')];
  const listed = toListedCost(item);
  const named = toFigure(
    t('With your listed care'),
    'yearlyCost',
    listed?.amount,
    note('{amount} of it for care', item.careCost),
  );
  const about = listed?.isExact === false && {
    text: t('About {amount}', { amount: toDollars(listed.amount) }),
  };
  const totals = [
    toFigure(t('Expected cost'), 'expectedCost', costs?.expected),
    toFigure(t('Bad year'), 'badYear', costs?.badYear),
    toFigure(t('Worst case'), 'worstCase', toWholeWorstCase(item), uncovered),
    ...(hasNamedCare ? [{ ...named, ...about }] : []),
  ].map((figure) =>
    lacksSpecialtyDrug(item)
      ? { ...figure, amount: undefined, text: t('Drug not covered'), notes: [] }
      : figure,
  );
  const period = item.months === undefined ? [] : [describePeriod(item.months)];
  return totals.map((figure) => ({
    ...figure,
    notes: [...period, ...figure.notes],
  }));
}

/** What a shopper asks about. */
export interface Asked {
  readonly isDental: boolean;
  /** Whether they have said which care they expect. */
  readonly hasNamedCare: boolean;
}

export const hasNamedCare = (query: Query): boolean =>
  toRequest(query).people.some(({ care = [], careYear }) => careYear !== undefined || care.length > 0);

/** Returns what a plan costs a household. */
export function listOfferFigures(item: QuoteItem, quote: Quote, { isDental, hasNamedCare }: Asked): Figure[] {
  const medical = toLimit(t('Deductible'), 'deductible', item.deductible, item.deductiblePerPerson);
  const drugs = [
    ...note('Drugs: {amount}', item.drugDeductible),
    ...note('Drugs: {amount} per person', item.drugDeductiblePerPerson),
  ];
  // The maximum of a dental plan protects only children, so it is no worst case.
  const maximumName = isDental ? t('Out-of-pocket maximum for children') : t('Out-of-pocket maximum');
  return [
    toPremiumFigure(item, quote),
    ...(isDental ? [] : listYearFigures(item, hasNamedCare)),
    { ...medical, notes: [...medical.notes, ...drugs] },
    toLimit(maximumName, 'maximum', item.outOfPocketLimit, item.outOfPocketLimitPerPerson),
  ];
}

/** Without an offer, it returns the plan's limits for no household in particular. */
export function listFigures(query: Query, plan: Plan, offer: QuotedPlan | undefined): Figure[] {
  if (offer !== undefined)
    return listOfferFigures(offer.item, offer.quote, {
      isDental: findKind(plan).isDental,
      hasNamedCare: hasNamedCare(query),
    });
  const limits = plan.planCostShares;
  return [
    toFigure(t('Deductible'), 'deductible', limits.deductible, [
      ...note('Family: {amount}', limits.familyDeductible),
      ...note('Drugs: {amount}', limits.drugDeductible),
    ]),
    toFigure(
      t('Out-of-pocket maximum'),
      'maximum',
      limits.outOfPocketLimit,
      note('Family: {amount}', limits.familyOutOfPocketLimit),
    ),
  ];
}
