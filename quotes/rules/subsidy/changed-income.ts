/** The two incomes of a household whose pay has changed during the plan year. Amounts are in dollars. */
import { fromCents, toCents } from '../../../src/plan/money.ts';

/** Until February, this month's income says all there is to know about the year's. */
export const canIncomeHaveChanged = (planYear: number, now: Date): boolean =>
  now.getFullYear() === planYear && now.getMonth() >= 1;

/** After the 15th, most of this month's pay is among what was earned so far. */
const countMonthsLeft = (now: Date): number => 12 - now.getMonth() - (now.getDate() > 15 ? 1 : 0);

/** Returns `income` and `monthlyIncome` of a quote's request. */
export const findChangedIncome = (earnedSoFar: number, monthly: number, now: Date) => ({
  income: fromCents(toCents(earnedSoFar) + toCents(monthly) * countMonthsLeft(now)),
  monthlyIncome: monthly,
});
