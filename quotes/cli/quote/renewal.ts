/** A renewal for a terminal. */

import { toDollars } from '../../../src/plan/care/cost-sharing.ts';
import type { Quote, QuoteRequest } from '../../../src/plan/types.ts';
import type { Calendar } from '../../rules/enrollment/calendar.ts';
import { type Conclusion, conclude, type RenewalQuote } from '../../rules/renewal/conclusion.ts';
import { describeConclusion } from '../../rules/renewal/conclusion-words.ts';
import { findDoingNothing } from '../../rules/renewal/doing-nothing.ts';
import type { Option } from '../../rules/renewal/option.ts';

/** Returns undefined without a renewal. */
export function concludeQuote(request: QuoteRequest, quote: Quote): Conclusion | undefined {
  const { renewal } = quote;
  return renewal && conclude(request, { ...quote, renewal });
}

export function describeRenewal(
  conclusion: Conclusion | undefined,
  quote: Quote,
  calendar: Calendar,
): string[] {
  const { renewal } = quote;
  if (renewal === undefined) return [];
  if (conclusion === undefined) return [renewal.detail, 'For advice on switching, upgrade the server.'];
  const { title, text } = describeConclusion(conclusion, { ...quote, renewal }, calendar);
  return [...(text.includes(renewal.detail) ? [] : [renewal.detail]), `${title} ${text}`.trim()];
}

/** For a household that is advised to split up. */
export function describeSharedRenewal(request: QuoteRequest, quote: RenewalQuote): string[] {
  const { detail, netPremium } = quote.renewal;
  if (netPremium === undefined) return [detail];
  const { bill } = findDoingNothing(request, quote);
  const price =
    bill === undefined
      ? `. After you update your application, it costs ${toDollars(netPremium)}`
      : `, at ${toDollars(bill)}`;
  return [detail, `If you do nothing, you stay on one policy${price} a month.`];
}

/** Returns the heading of the successor's price. */
export function titleSuccessor(conclusion: Conclusion | undefined): string[] {
  const { bill, needsUpdate } = conclusion?.doingNothing ?? {};
  if (!needsUpdate) return ['If you do nothing:'];
  const billed =
    bill === undefined ? [] : [`If you do nothing: ${toDollars(bill)} a month, the full premium.`];
  return [...billed, 'After you update your application:'];
}

export function describeSavings({ monthlySaving, yearlySaving }: Option, period: string): string | undefined {
  if (monthlySaving === undefined) return undefined;
  const compare = (saving: number) => `${toDollars(Math.abs(saving))} ${saving < 0 ? 'more' : 'less'}`;
  const year = yearlySaving === undefined ? '' : `, and about ${compare(yearlySaving)} ${period} with care`;
  return `Against keeping your plan: ${compare(monthlySaving)} a month${year}.`;
}
