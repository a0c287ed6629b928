import { type Conclusion, conclude, type RenewalQuote } from '../../../plan/renewal/conclusion.ts';
import { findSwitching, type Switching } from '../../../plan/renewal/switching.ts';
import { isSubsidized } from '../../../plan/subsidy/applicants.ts';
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
  const { renewal, state, planYear } = renewalQuote;
  if (renewal === undefined) return undefined;
  const quote = { ...renewalQuote, renewal };
  const conclusion = conclude(request, quote);
  const { option, mustChoose, isAllMedicare } = conclusion;
  const others = isAllMedicare ? [] : renewal.alternatives.map(({ item }) => item);
  return {
    ...conclusion,
    quote,
    // Dental and small-group plans have other deadlines, or none.
    switching: isSubsidized(request)
      ? findSwitching(state, planYear, now, mustChoose || renewal.hasInsurerLeft === true)
      : { status: 'unknown' },
    items: [...new Set([option?.item, renewal.item, ...others])].filter((item) => item !== undefined),
  };
}
