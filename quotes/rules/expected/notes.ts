/** What the shopper should know about a plan's expected cost. */

import { toServiceName } from '../../../src/plan/care/service-words.ts';
import { roundToTen } from '../../../src/plan/money.ts';
import type { QuoteItem } from '../../../src/plan/types.ts';
import { toWholeWorstCase } from '../drugs/notes.ts';
import type { PlanNote } from '../rating/note-codes.ts';
import { tableServices } from './services.ts';

/** Whether a plan lacks so many prices that its estimate is rough, as in the files of state exchanges. */
const isRough = (assumed: readonly string[]): boolean => 2 * assumed.length > tableServices.length;

/** Most plans leave out the price of some rare service, which changes the estimate little. */
export const isMinor = ({ code }: { readonly code: string }): boolean => code === 'assumed-price';

/** A plan has the same list in most quotes. */
const wordsByList = new WeakMap<readonly string[], { text: string; services: string }>();

/** @param assumed the services whose price had to be assumed; undefined if the plan has no estimate */
export function noteEstimate(assumed: readonly string[] | undefined): PlanNote[] {
  if (assumed === undefined) {
    const text =
      'There is no expected cost, because this is not a medical plan with a metal level, a deductible and an out-of-pocket maximum.';
    return [{ code: 'no-expected-cost', text }];
  }
  if (assumed.length === 0) return [];
  const rule = 'the deductible and then the usual coinsurance of its level';
  if (isRough(assumed)) {
    const text = `The expected cost is rough, and probably too high. This plan states no price for most care, so the estimate assumes ${rule}.`;
    return [{ code: 'rough-estimate', text }];
  }
  let words = wordsByList.get(assumed);
  if (words === undefined) {
    const names = assumed.map((service) => `"${toServiceName(service)}"`).join(', ');
    const text = `This plan states no price for ${names}, so the expected cost assumes ${rule}.`;
    words = { text, services: assumed.join(' ') };
    wordsByList.set(assumed, words);
  }
  return [{ code: 'assumed-price', text: words.text, values: { services: words.services } }];
}

/** Rounds a yearly estimate to $10, so that it does not look exact, but never past the premiums or the worst case. */
export function roundEstimate(
  dollars: number | undefined,
  item: Pick<QuoteItem, 'netPremium' | 'months' | 'worstCase' | 'uncoveredCost'>,
): number | undefined {
  if (dollars === undefined) return undefined;
  const rounded = Math.max(roundToTen(dollars), Math.round((item.months ?? 12) * item.netPremium));
  return Math.min(rounded, Math.max(dollars, Math.round(toWholeWorstCase(item) ?? Infinity)));
}
