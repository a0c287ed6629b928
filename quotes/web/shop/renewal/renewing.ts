import type { QuoteItem, QuoteRequest } from '../../../../src/plan/types.ts';
import type { Calendar } from '../../../rules/enrollment/calendar.ts';
import type { PolicyQuote } from '../../../rules/quote/policy.ts';
import { type Conclusion, conclude, type RenewalQuote } from '../../../rules/renewal/conclusion.ts';

/** All that the band and the card say about a renewal. */
export interface Renewing extends Conclusion {
  readonly quote: RenewalQuote;
  readonly calendar: Calendar;
  /** The conclusion for everyone, if the plans are for only some of them. */
  readonly shared: Conclusion | undefined;
  /** The plans to show, in their order. */
  readonly items: readonly QuoteItem[];
}

export function toRenewing(
  request: QuoteRequest,
  renewalQuote: PolicyQuote,
  calendar: Calendar,
): Renewing | undefined {
  const { renewal, sharedRenewal } = renewalQuote;
  if (renewal === undefined) return undefined;
  const quote = { ...renewalQuote, renewal };
  const conclusion = conclude(request, quote);
  const { option, options } = conclusion;
  const others = options.map(({ item }) => item);
  return {
    ...conclusion,
    quote,
    calendar,
    shared: sharedRenewal && conclude(request, { ...quote, renewal: sharedRenewal }),
    items: [...new Set([option?.item, renewal.item, ...others])].filter((item) => item !== undefined),
  };
}
