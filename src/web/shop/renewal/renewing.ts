import { type Conclusion, conclude, type RenewalQuote } from '../../../plan/renewal/conclusion.ts';
import { findQuoteSwitching, type Switching } from '../../../plan/renewal/switching.ts';
import type { Quote, QuoteItem, QuoteRequest } from '../../../plan/types.ts';

/** All that the band and the card say about a renewal. */
export interface Renewing extends Conclusion {
  readonly quote: RenewalQuote;
  readonly switching: Switching;
  /** The plans to show, in their order. */
  readonly items: readonly QuoteItem[];
}

export function toRenewing(
  request: QuoteRequest,
  renewalQuote: Quote,
  now = new Date(),
): Renewing | undefined {
  const { renewal } = renewalQuote;
  if (renewal === undefined) return undefined;
  const quote = { ...renewalQuote, renewal };
  const conclusion = conclude(request, quote);
  const { option, options } = conclusion;
  const others = options.map(({ item }) => item);
  return {
    ...conclusion,
    quote,
    switching: findQuoteSwitching(request, quote, now),
    items: [...new Set([option?.item, renewal.item, ...others])].filter((item) => item !== undefined),
  };
}
