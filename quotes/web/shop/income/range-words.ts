/** Names what a household gets in a range of income. */

import { toDollars, toMoney } from '../../../../src/plan/care/cost-sharing.ts';
import { toMetal } from '../../../../src/plan/kind.ts';
import type { IncomeRange, PlanByIncome } from '../../../../src/plan/types.ts';
import { t } from '../../../../web/language.ts';
import { toVariantLabel } from '../../../../web/ui/levels.ts';
import { programLabels } from '../../../rules/subsidy/program-names.ts';
import { listAges } from '../../messages/language.ts';
import { toRoughly } from './conclusion.ts';

export const isSilver = ({ metalLevel = '' }: PlanByIncome): boolean => toMetal(metalLevel) === 'silver';

export const isReduced = ({ silverVariant }: IncomeRange): boolean => silverVariant >= '04';

/** Returns "Medicaid or CHIP (ages 8, 5)". */
export const nameMembers = (program: keyof typeof programLabels, ages: readonly number[]): string =>
  `${t(programLabels[program])} (${listAges(ages).toLowerCase()})`;

/** In two or three words. */
export function nameRange(range: IncomeRange): string {
  const { status, programs, silverVariant, hasCredit } = range;
  if (status === 'other-program') {
    const byIncome = programs.filter((each) => each !== 'none').find((each) => each !== 'medicare');
    return t(programLabels[byIncome ?? 'medicare']);
  }
  if (range.isCoverageGap) return t('Coverage gap');
  if (isReduced(range)) return toVariantLabel(silverVariant) ?? '';
  if (silverVariant === '02') return t('Zero cost sharing');
  if (hasCredit === undefined) return t('Credit unknown');
  if (!hasCredit) return t('No credit');
  return silverVariant === '03' ? t('Tax credit') : t('Tax credit only');
}

function describeHelp(range: IncomeRange, plan: PlanByIncome): string {
  const name = nameRange(range);
  if (range.isCoverageGap) return t('Coverage gap: few get Medicaid');
  if (range.status === 'income-too-low') return t('Too low for a tax credit');
  if (range.status === 'income-too-high') {
    return plan.repayment === undefined
      ? t('Too high for a tax credit')
      : t('The credit ends: you’d pay back about {amount}', { amount: toRoughly(plan.repayment) });
  }
  if (isReduced(range) && !isSilver(plan)) return t('{level}, if you choose a silver plan', { level: name });
  if (range.deductible === undefined) return name;
  return t('{help}: {amount} deductible', { help: name, amount: toMoney(range.deductible) });
}

/** Returns a line for the plan, and one for each public program. */
export function describeRange(range: IncomeRange, plan: PlanByIncome, ages: readonly number[]): string[] {
  const programs = [...new Set(range.programs)].filter((each) => each !== 'none');
  return [
    range.status !== 'other-program' && describeHelp(range, plan),
    range.status !== 'other-program' && range.silverVariant === '03' && toVariantLabel('03'),
    ...programs.map((program) =>
      ages.length === 1
        ? t(programLabels[program])
        : nameMembers(
            program,
            ages.filter((_, at) => range.programs[at] === program),
          ),
    ),
  ].filter((line) => typeof line === 'string');
}

export function describeIncomes({ from, to }: IncomeRange): string {
  if (to === undefined)
    return from === 0 ? t('Any income') : t('Over {amount}', { amount: toMoney(from - 1) });
  return from === 0 ? t('Under {amount}', { amount: toMoney(to + 1) }) : toSpan(from, to);
}

function toSpan(low: number, high: number): string {
  const values = { low: toDollars(low), high: toDollars(high) };
  return values.low === values.high ? values.low : t('{low} to {high}', values);
}

/** Says why a range has no prices. */
export function describeNoPrice({ status, hasCredit }: IncomeRange): string {
  if (status === 'other-program') return t('No plan needed');
  return hasCredit === undefined ? t('Price unknown') : t('Not available');
}

export function describePrices(range: IncomeRange): string {
  const [low, high] = [range.prices[0]?.netPremium, range.prices.at(-1)?.netPremium];
  return low === undefined || high === undefined ? describeNoPrice(range) : toSpan(low, high);
}
