/** The headline for a household whose income is near a limit of the tax credit. It needs only an ordinary quote. */

import { toMoney } from '../../../../src/plan/care/cost-sharing.ts';
import { roundToTen } from '../../../../src/plan/money.ts';
import type { Note, Quote } from '../../../../src/plan/types.ts';
import { t } from '../../../../web/language.ts';
import type { Headline } from '../../../../web/ui/band.tsx';
import type { AssumptionCode, AssumptionValues } from '../../../rules/rating/note-codes.ts';
import { findRepayment } from '../../../rules/subsidy/repayment.ts';

export interface IncomeConclusion extends Headline {
  /** The note in the quote's `assumptions` that this headline and `IncomeNote` replace. */
  readonly replaces: AssumptionCode;
}

/**
 * Within this share of the minimum income for a credit, income that someone forgot to count may well make up the
 * difference.
 */
const withinReach = 0.2;
/** In dollars, for all months. A smaller credit gets only a note, not the headline. */
const minCreditForHeadline = 500;

/** The code says which values a note has. */
const findValues = <Code extends AssumptionCode>(notes: readonly Note[], code: Code) =>
  notes.find((note) => note.code === code)?.values as AssumptionValues[Code] | undefined;

export const toRoughly = (amount: number): string => toMoney(roundToTen(amount));

export function concludeIncome(quote: Quote): IncomeConclusion | undefined {
  return concludeUnderFloor(quote) ?? concludeNearLimit(quote) ?? concludeOverLimit(quote);
}

function concludeUnderFloor({ assumptions, subsidy }: Quote): IncomeConclusion | undefined {
  const replaces = 'under-income-floor';
  const found = findValues(assumptions, replaces);
  if (found === undefined) return undefined;
  const floor = toMoney(found.floor);
  if (found.distance > withinReach * found.floor) {
    return {
      replaces,
      title: subsidy?.isCoverageGap
        ? t('You may be in the coverage gap.')
        : t('Your income is below where help starts.'),
      text: t('The tax credit starts at {floor} a year, so these plans are at full price.', { floor }),
    };
  }
  return {
    replaces,
    title: t('You’re {distance} below where help starts.', { distance: toMoney(found.distance) }),
    text: found.credit
      ? t('At {floor} a year, you’d get a tax credit of {credit} a month. Below that, you pay full price.', {
          floor,
          credit: toMoney(found.credit),
        })
      : t('The tax credit starts at {floor} a year, so these plans are at full price.', { floor }),
  };
}

function concludeNearLimit({
  assumptions,
  subsidy,
  picks = [],
  planYear,
  months = 12,
}: Quote): IncomeConclusion | undefined {
  const replaces = 'near-income-limit';
  const found = findValues(assumptions, replaces);
  if (found?.credit === undefined) return undefined;
  const { distance, limit, credit } = found;
  // This step has the whole household's credit, part of which may go to a second plan.
  const whole = subsidy?.steps.find(({ code }) => code === 'credit')?.values?.['credit'];
  const elsewhere = Number(whole ?? credit) - credit;
  const firstDay = `${planYear}-${`${13 - months}`.padStart(2, '0')}-01`;
  const most = findRepayment(credit + elsewhere, firstDay);
  if (most < minCreditForHeadline) return undefined;
  // A cheap plan cannot use all of the credit, and only what was paid out is repaid.
  const least = findRepayment(
    Math.min(credit, ...picks.map(({ item }) => item.credit)) + elsewhere,
    firstDay,
  );
  return { replaces, ...warnOfRepayment(distance, limit, least, most) };
}

export function warnOfRepayment(distance: number, limit: number, least: number, most = least): Headline {
  const values = { limit: toMoney(limit), least: toRoughly(least), amount: toRoughly(most) };
  return {
    title:
      distance === 0
        ? t('You’re right at the limit for your tax credit.')
        : t('You’re {distance} from losing your tax credit.', { distance: toMoney(distance) }),
    text:
      values.least === values.amount
        ? t('Earn more than {limit}, and you’d pay back about {amount} at tax time.', values)
        : t(
            'Earn more than {limit}, and you’d pay back {least} to {amount} at tax time, depending on the plan.',
            values,
          ),
  };
}

function concludeOverLimit({ assumptions, months = 12 }: Quote): IncomeConclusion | undefined {
  const replaces = 'over-income-limit';
  const found = findValues(assumptions, replaces);
  if (found?.credit === undefined || months * found.credit < minCreditForHeadline) return undefined;
  return {
    replaces,
    title: t('You’re {distance} over the limit for a tax credit.', { distance: toMoney(found.distance) }),
    text: t('At {limit} a year, you’d get a credit of {credit} a month. Above that, you pay full price.', {
      limit: toMoney(found.limit),
      credit: toMoney(found.credit),
    }),
  };
}
