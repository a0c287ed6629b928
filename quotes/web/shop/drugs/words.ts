/** Says how a plan covers a drug. Cards, comparisons, proposals and workbooks use the same words. */

import { toLongDay } from '../../../../src/lib/days.ts';
import { toDollars } from '../../../../src/plan/care/cost-sharing.ts';
import { roundToTen } from '../../../../src/plan/money.ts';
import type { QuotedDrug, QuoteItem, Renewal } from '../../../../src/plan/types.ts';
import { t } from '../../../../web/language.ts';
import { isUncoveredSpecialty, listRestrictions, nameDrug } from '../../../rules/drugs/notes.ts';
import {
  changeSentences,
  coverageLabels,
  type DrugChange,
  explainChange,
} from '../../../rules/drugs/wording.ts';
import { say, toList, toServiceName } from '../../messages/language.ts';
import { toLabelName } from './label-name.ts';

export const nameLabel = ({ name, rxcui }: Pick<QuotedDrug, 'name' | 'rxcui'>): string =>
  name === undefined ? nameDrug({ rxcui }) : toLabelName(name);

/** An estimate of more than a few dollars is rounded to $10. */
const toRough = (amount: number): string => toDollars(amount < 50 ? amount : roundToTen(amount));

/** A plan may list a drug in a tier for which it pays nothing. */
export const isUncovered = ({ coverage, estimate, estimatedCost }: QuotedDrug): boolean =>
  coverage === 'not-listed' || (estimate !== undefined && !estimate.service && Boolean(estimatedCost));

const kindTexts = { copay: 'copay', priced: 'with your price', estimate: 'estimate' } as const;

function findKind({ cost, estimate, estimatedCost }: QuotedDrug): keyof typeof kindTexts {
  if (estimate === undefined) return 'priced';
  // A cost that is known without the price of the drug is a copay.
  return cost === estimatedCost && estimate.priceSource !== 'request' ? 'copay' : 'estimate';
}

const findShownCost = (drug: QuotedDrug): number | undefined =>
  isUncoveredSpecialty(drug) ? undefined : (drug.estimatedCost ?? drug.cost);

type Period = Pick<QuoteItem, 'months'>;

/** Returns what a drug costs in an average month, and what kind of amount that is. */
export function toMonthlyCost(
  drug: QuotedDrug,
  { months = 12 }: Period,
): { amount: number; text: string; kind: string } | undefined {
  const total = findShownCost(drug);
  if (total === undefined) return undefined;
  const [amount, kind] = [total / months, findKind(drug)];
  const text = kind === 'estimate' ? t('about {amount}', { amount: toRough(amount) }) : toDollars(amount);
  return { amount, text, kind: t(kindTexts[kind]) };
}

const toCoverageText = (drug: QuotedDrug): string =>
  t(coverageLabels[isUncovered(drug) ? 'not-listed' : drug.coverage]);

export function describeCoverage(drug: QuotedDrug, period: Period): string {
  const cost = toMonthlyCost(drug, period);
  if (cost === undefined) return toCoverageText(drug);
  return `${toCoverageText(drug)}, ${t('{amount} a month ({kind})', { amount: cost.text, kind: cost.kind })}`;
}

const restrictionTexts = {
  'prior authorization': 'The plan must approve it first',
  'step therapy': 'You must try another drug first',
  'quantity limit': 'Limited amount per month',
} as const;

/** Shoppers never see a tier as it was filed. */
export function listDrugTerms(drug: QuotedDrug): string[] {
  const { listedAs, estimate, coverage, firstMonthCost } = drug;
  const isEstimate = findShownCost(drug) !== undefined && findKind(drug) === 'estimate';
  const terms = [
    coverage === 'unknown' && t('Check the insurer’s drug list'),
    firstMonthCost !== undefined &&
      t('About {amount} in the first month, because of the deductible', { amount: toRough(firstMonthCost) }),
    ...listRestrictions(drug).map((name) => t(restrictionTexts[name])),
    listedAs !== undefined && t('Listed as {name}', { name: toLabelName(listedAs) }),
    estimate?.isServiceAssumed && t('The list does not say which price applies'),
    isEstimate &&
      !estimate?.isServiceAssumed &&
      estimate?.priceSource !== 'request' &&
      t('Based on a typical price'),
  ];
  return terms.flatMap((text) => text || []);
}

/** Such as "3 of 3 covered, about $135 a month". */
export function summarizeDrugs(drugs: readonly QuotedDrug[], period: Period): string {
  const unknown = drugs.filter(({ coverage }) => coverage === 'unknown').length;
  const covered = drugs.filter((drug) => drug.coverage !== 'unknown' && !isUncovered(drug)).length;
  const total = drugs.reduce((sum, drug) => sum + (toMonthlyCost(drug, period)?.amount ?? Number.NaN), 0);
  const parts = [
    unknown < drugs.length && t('{covered} of {total} covered', { covered, total: drugs.length }),
    unknown > 0 &&
      (unknown < drugs.length ? t('{count} unknown', { count: unknown }) : t('Coverage unknown')),
    Number.isFinite(total) &&
      (drugs.some((drug) => findKind(drug) === 'estimate')
        ? t('about {amount} a month', { amount: toRough(total) })
        : t('{amount} a month', { amount: toDollars(total) })),
    Number.isFinite(total) && drugs.some(({ firstMonthCost }) => firstMonthCost) && t('more at first'),
  ];
  return parts.filter(Boolean).join(', ');
}

/** Adds whose drug it is if several people take one. */
export function nameOwnDrug(drug: QuotedDrug, all: readonly QuotedDrug[]): string {
  const name = nameLabel(drug);
  return all.every(({ person }) => person === drug.person)
    ? name
    : t('{name}, person {number}', { name, number: drug.person + 1 });
}

export function describeDrugList({ drugListDate, hasDrugList }: QuoteItem): string {
  if (drugListDate === undefined)
    return hasDrugList ? t('The drug list has no date.') : t('We do not have this plan’s drug list.');
  return t('Drug list as of {date}.', { date: toLongDay(drugListDate, say.language) });
}

/** Returns a sentence for each drug whose coverage changes, or may change. */
export function listDrugChanges({ drugs = [], previous: { planYear } }: Renewal): string[] {
  const texts = drugs.flatMap((drug) => {
    const { sentences, values, added } = explainChange(drug, planYear + 1);
    const all = { ...values, name: nameLabel(drug.next), added: toList(added.map((name) => t(name))) };
    return sentences.map((sentence) =>
      sentence === 'moved' ? describeMove(drug, all) : t(changeSentences[sentence], all),
    );
  });
  return [...new Set(texts)];
}

function describeMove({ previous, next }: DrugChange, values: { name: string; year: number }): string {
  if (!previous.service || !next.service || previous.service === next.service)
    return t('{name} moves to another price level in {year}.', values);
  const [from, to] = [toServiceName(previous.service), toServiceName(next.service)];
  return t('{name} moves from “{from}” to “{to}” in {year}.', { ...values, from, to });
}
