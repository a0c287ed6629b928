/** The summary of a group quote, shared by the page, the proposal, and the terminal. */
import { count } from '../../../src/lib/count.ts';
import { toDollars, toMoney } from '../../../src/plan/care/cost-sharing.ts';
import { fromCents, toCents } from '../../../src/plan/money.ts';
import type { GroupQuoteItem } from '../../../src/plan/types.ts';
import { listLines, type Report } from './report.ts';

export interface QuoteSummary {
  readonly title: string;
  readonly text: string | undefined;
}

/** @param plans the small-group plans to summarize, lowest premium first */
export function concludeQuote(
  report: Report,
  plans: readonly GroupQuoteItem[] = report.quote.items ?? [],
): QuoteSummary {
  return report.quote.kind === 'ichra' ? concludeIchra(report) : concludePlans(report, plans);
}

function concludePlans({ quote }: Report, plans: readonly GroupQuoteItem[]): QuoteSummary {
  const [lowest] = plans;
  if (lowest === undefined) {
    const title = quote.assumptions.some(({ code }) => code === 'no-small-group-plans')
      ? `No small-group plans are loaded for ${quote.countyName}.`
      : `No ${quote.planYear} small-group plan can be quoted in ${quote.countyName}.`;
    return { title, text: 'An ICHRA uses individual plans instead.' };
  }
  const costs = plans.map(({ employerCost }) => employerCost);
  const range = [...new Set([Math.min(...costs), Math.max(...costs)].map(toDollars))].join(' to ');
  const { planName, objectId, premium, employerCost, employeeCost } = lowest;
  const subject = plans.length === 1 ? 'has a premium of' : 'has the lowest premium,';
  return {
    title: `The employer would pay ${range} a month.`,
    text: `${planName ?? objectId} ${subject} ${toMoney(premium)} a month. The employer pays ${toMoney(employerCost)} of that, and employees pay ${toMoney(employeeCost)}.`,
  };
}

function concludeIchra(report: Report): QuoteSummary {
  const { affordableTotal, minimumAllowance } = report.quote;
  if (minimumAllowance === undefined) return { title: 'Nobody could be tested.', text: undefined };
  const tested = listLines(report).flatMap(({ result }) =>
    result?.isAffordable === undefined ? [] : result,
  );
  const cents = tested.reduce((sum, { allowance = 0 }) => sum + toCents(allowance), 0);
  const isForAll = affordableTotal === tested.length && tested.length > 1;
  const minimum =
    minimumAllowance === 0 ? 'Any allowance' : `An allowance of ${toMoney(minimumAllowance)} a month`;
  return {
    title: `The allowance is affordable for ${isForAll ? 'all' : `${affordableTotal?.toLocaleString('en-US')} of`} ${count(tested.length, 'employee')}.`,
    text: `If everyone uses it, the employer pays ${toMoney(fromCents(cents))} a month, or ${toMoney(fromCents(12 * cents))} a year. ${minimum} is affordable for everyone who was tested.`,
  };
}
