import { correctTypos } from '../../es/lists/typos.ts';
import { correctionSurcharge } from '../../limits/weights.ts';
import type { Client, Context } from '../context.ts';

/** Returns what a text that has found nothing probably means. An anonymous caller is charged first. Throws `Failure`. */
export function findCorrection(
  { search, searchTimeoutMs: timeoutMs }: Context,
  { principal, signal }: Client,
  text: string,
  org: string | undefined,
): Promise<string | undefined> {
  principal.surcharge?.(correctionSurcharge);
  return correctTypos(search, text, org, { timeoutMs, signal });
}
