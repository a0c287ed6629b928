/** Says prices and limits from their parts. A test holds them to what `toPrice` and `writeLimit` say in English. */
import { notCovered, type Price, toPrice } from '../../../src/plan/care/cost-sharing.ts';
import type { Benefit } from '../../../src/plan/types.ts';
import type { Locale } from './locale.ts';

export function sayPrice({ say }: Locale, terms: Price & { readonly tier?: string }): string {
  const { copay, coinsurance, per = 'none', deductibleApplies = 'no', text, tier } = terms;
  if (toPrice(terms) === notCovered) return say('price.not-covered');
  // The insurer's own words stay as they are.
  if (copay === undefined && coinsurance === undefined)
    return text === undefined ? say('price.unknown') : say('price.text', { text });
  if (tier === 'out-of-network' && coinsurance === 1) return say('price.full');
  const first = copay && say('price.copay', { copay, per });
  const second = coinsurance && say('price.coinsurance', { percent: Number((100 * coinsurance).toFixed(2)) });
  const price = first && second ? say('price.both', { first, second }) : first || second || say('price.free');
  return say('price.deductible', { price, deductibleApplies });
}

export function sayLimit(
  { say, find }: Locale,
  { quantity, unit, period }: NonNullable<Benefit['limit']>,
): string {
  // The units and periods of CMS's template have messages. Others stay as they were filed.
  const toWord = (word: string, count: number) => find(`unit.${word}`, { count }) ?? word;
  const amount =
    unit === 'dollar'
      ? say('limit.dollars', { quantity })
      : say('limit.amount', { quantity, unit: toWord(unit, quantity) });
  if (period === 'lifetime') return say('limit.lifetime', { amount });
  const [, count, span = ''] = /^(\d+) (\w+)s$/.exec(period) ?? [];
  return count === undefined
    ? say('limit.per', { amount, period: toWord(period, 1) })
    : say('limit.every', { amount, count, periods: toWord(span, Number(count)) });
}
