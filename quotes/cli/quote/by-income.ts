/** `quote --by-income`: every income limit of a household, as a table. */

import { toPrintable } from '../../../src/lib/printable.ts';
import { toDollars, toMoney } from '../../../src/plan/care/cost-sharing.ts';
import { variantLabels } from '../../../src/plan/id.ts';
import { toMetal } from '../../../src/plan/kind.ts';
import type { IncomeRange, PlanByIncome, Quote } from '../../../src/plan/types.ts';
import { programNames } from '../../rules/subsidy/program-names.ts';
import { width } from './table.ts';

const shortLabels: Readonly<Record<string, string | undefined>> = {
  ...variantLabels,
  '01': undefined,
  '02': 'zero cost sharing',
  '03': 'limited cost sharing',
};

function describeHelp({
  status,
  isCoverageGap,
  hasCredit,
  hasAffordableOffer,
  silverVariant,
  programs,
}: IncomeRange): string {
  const credit = hasCredit === undefined ? 'credit unknown' : hasCredit ? 'tax credit' : 'no credit';
  const own =
    status === 'other-program' ? [] : [isCoverageGap ? 'coverage gap' : credit, shortLabels[silverVariant]];
  const others = [...new Set(programs)]
    .filter((each) => each !== 'none')
    .map((program) => `${programNames[program]} for ${programs.filter((each) => each === program).length}`);
  return [...own, hasAffordableOffer && 'affordable job offer', ...others].filter(Boolean).join(', ');
}

const toSpan = (low: number | undefined, high: number | undefined): string =>
  [...new Set([low, high].map(toDollars))].join(' to ');

function toTable({ planName, objectId, ranges, repayment }: PlanByIncome): string[] {
  const rows = [
    ['  Yearly income', 'You pay', 'Deductible', 'Help for the household'],
    ...ranges.map((range) => [
      `${range.isCurrent ? '*' : ' '} ${range.to === undefined ? `${toMoney(range.from)} or more` : toSpan(range.from, range.to)}`,
      toSpan(range.prices[0]?.netPremium, range.prices.at(-1)?.netPremium),
      toMoney(range.deductible),
      describeHelp(range),
    ]),
  ];
  const measure = (column: number) => Math.max(...rows.map((row) => row[column]?.length ?? 0));
  return [
    Bun.wrapAnsi(toPrintable(`By income, in ${planName ?? objectId}:`), width, { hard: true }),
    ...rows.map((row) =>
      row
        .map((cell, at) => cell.padEnd(measure(at)))
        .join('  ')
        .trimEnd(),
    ),
    ...(repayment === undefined
      ? []
      : [
          `If your income ends up above the limit, you repay ${toDollars(repayment)} of credit with your taxes.`,
        ]),
    '',
  ];
}

/** Shows the first plan, and a silver plan, in which every limit matters. */
export function describeByIncome({ byIncome = [] }: Quote): string[] {
  const silver = byIncome.find(({ metalLevel = '' }) => toMetal(metalLevel) === 'silver');
  return byIncome.filter((plan, at) => at === 0 || plan === silver).flatMap(toTable);
}
