import type { CustomWords } from '../../es/lists/custom-words.ts';
import { correctTypos } from '../../es/lists/typos.ts';
import { correctionSurcharge } from '../../limits/weights.ts';
import type { Client, Context } from '../context.ts';
import { chargedTo } from '../limits.ts';

/**
 * Corrects the typos in a search text that has found nothing. This counts extra toward an anonymous caller's rate
 * limit. Throws `Failure`.
 */
export function findCorrection(
  context: Context,
  { principal, signal }: Client,
  text: string,
  org: string | undefined,
  custom?: CustomWords,
): Promise<string | undefined> {
  principal.surcharge?.(correctionSurcharge);
  const bounds = { timeoutMs: context.searchTimeoutMs, owner: chargedTo(context, principal), signal };
  return correctTypos(context.search, text, org, bounds, custom);
}
