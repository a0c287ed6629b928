/** The options of `quote` for a later start, a changed income and a job's offer. */

import { readAmount, readDay } from '../../../files/sheets/cells.ts';
import { type Options, UsageError, type Values } from '../../../src/commands/command.ts';
import { findToday } from '../../../src/lib/days.ts';
import { findCalendar } from '../../rules/enrollment/calendar.ts';
import { canIncomeHaveChanged, findChangedIncome } from '../../rules/subsidy/changed-income.ts';

export const situationOptions = {
  effective: {
    value: 'DAY',
    text: 'The first day of coverage, such as 2027-07-01. Totals run to December. Default: the earliest that is still possible.',
  },
  'coverage-ends': {
    value: 'DAY',
    text: 'The last day of other coverage that the household loses. It sets the deadline, and the default of --effective.',
  },
  'monthly-income': {
    value: 'AMOUNT',
    text: 'The income a month from now on, if it has changed. It decides Medicaid and CHIP. Give --income or --earned, too.',
  },
  earned: { value: 'AMOUNT', text: 'The income so far this year, instead of --income.' },
  'job-offer': { value: 'N', text: 'Whose job offers health insurance: 1 for the first --age.' },
  'employee-premium': {
    value: 'AMOUNT',
    text: "What that job's cheapest plan costs a month for the employee alone. Omit it if you don't know.",
  },
  'family-premium': {
    value: 'AMOUNT',
    text: 'What it costs a month for the whole family, with the employee.',
  },
} as const satisfies Options;

type Given = Values<typeof situationOptions>;

interface Household {
  readonly people: readonly unknown[];
  readonly income: number | undefined;
  readonly planYear: number | undefined;
}

export function toDay(values: Given, option: 'effective' | 'coverage-ends'): string | undefined {
  const text = values[option];
  const day = text === undefined ? undefined : readDay(text);
  if (text !== undefined && (day === undefined || !day.startsWith('20')))
    throw new UsageError(`--${option} takes a day, such as 2027-07-01.`);
  return day;
}

function toAmount(values: Given, option: keyof Given): number | undefined {
  const text = values[option];
  const amount = text === undefined ? undefined : readAmount(text);
  if (text !== undefined && (amount === undefined || amount < 0))
    throw new UsageError(`--${option} takes dollars, such as 900.`);
  return amount;
}

/** Returns the properties of a request that these options set. */
export function toSituation(values: Given, household: Household, now: Date) {
  // The start after a loss is the same in every state.
  const { start, loss } = findCalendar(findToday(now), {
    state: '',
    coverageEnds: toDay(values, 'coverage-ends'),
  });
  const effectiveDate = toDay(values, 'effective') ?? (loss?.isOver === false ? start : undefined);
  const year = effectiveDate === undefined ? household.planYear : Number(effectiveDate.slice(0, 4));
  if (year !== (household.planYear ?? year))
    throw new UsageError(`Coverage would start in ${year}. Leave out --year, or change --effective.`);
  return {
    effectiveDate,
    ...toIncomes(values, household, year, now),
    jobOffer: toJobOffer(values, household),
  };
}

function toIncomes(values: Given, { income }: Household, year: number | undefined, now: Date) {
  const [earned, monthlyIncome] = [toAmount(values, 'earned'), toAmount(values, 'monthly-income')];
  if (earned === undefined) {
    if (monthlyIncome !== undefined && income === undefined)
      throw new UsageError("The tax credit follows the whole year's income. Add --income or --earned.");
    return { monthlyIncome };
  }
  if (income !== undefined) throw new UsageError('Give --income or --earned, not both.');
  if (monthlyIncome === undefined) throw new UsageError('--earned needs --monthly-income, which may be 0.');
  const planYear = year ?? now.getFullYear();
  if (!canIncomeHaveChanged(planYear, now))
    throw new UsageError(
      `--earned works from February to December of the plan year. Give all of ${planYear}'s income with --income.`,
    );
  return { planYear, ...findChangedIncome(earned, monthlyIncome, now) };
}

function toJobOffer(values: Given, { people }: Household) {
  const [employeePremium, familyPremium] = [
    toAmount(values, 'employee-premium'),
    toAmount(values, 'family-premium'),
  ];
  if ((values['job-offer'] ?? employeePremium ?? familyPremium) === undefined) return undefined;
  const employee = people.findIndex((_, at) => values['job-offer'] === `${at + 1}`);
  if (employee < 0)
    throw new UsageError(
      `Say whose job it is with --job-offer, from 1 to ${people.length} in the order of --age.`,
    );
  return { employee, employeePremium, familyPremium };
}
