/** A renewal's alternatives may all be bronze, because those cost less on average. A letter also shows the Silver 87 or 94. */

import type { QuoteItem } from '../../../../src/plan/types.ts';
import type { AskQuote, Renewed } from '../../../people-files/book/renew-book.ts';

/** Silver 73 is too close to a plain silver plan to take another plan's place. */
export const isReducedSilver = ({ variant }: Pick<QuoteItem, 'variant'>): boolean =>
  variant === '05' || variant === '06';

/** Returns the one with the lowest expected cost, if the client qualifies and their renewal names none. */
export async function findReducedSilver(
  { request, quote, conclusion }: Renewed,
  ask: AskQuote,
): Promise<QuoteItem | undefined> {
  const variant = quote?.subsidy?.silverVariant;
  if (
    request === undefined ||
    conclusion === undefined ||
    variant === undefined ||
    !isReducedSilver({ variant })
  )
    return undefined;
  const named = [quote?.renewal?.item ?? [], conclusion.options.map(({ item }) => item)].flat();
  if (named.some(isReducedSilver)) return undefined;
  const answer = await ask({
    ...request,
    filter: { metalLevel: ['Silver'] },
    include: ['expectedCost', 'picks'],
    limit: 0,
  });
  return 'refusal' in answer ? undefined : answer.picks?.find((pick) => pick.isReducedSilver)?.item;
}
