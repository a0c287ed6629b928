import type { Benefit } from './types.ts';

/** What a member pays for a service. */
export type Price = Pick<Benefit, 'copay' | 'coinsurance' | 'per' | 'deductibleApplies' | 'text'> & {
  readonly covered?: boolean;
};

const money = new Intl.NumberFormat('en-US', {
  style: 'currency',
  currency: 'USD',
  trailingZeroDisplay: 'stripIfInteger',
});
const percent = new Intl.NumberFormat('en-US', { style: 'percent', maximumFractionDigits: 2 });

export const toMoney = (amount: number | undefined): string =>
  amount === undefined ? '–' : money.format(amount);

/** A sum of a whole year, without cents. */
export const toDollars = (amount: number | undefined): string =>
  toMoney(amount === undefined ? amount : Math.round(amount));

const relations = { no: '', first: ' after the deductible', also: ', then the deductible' } as const;

/** Says what a member pays, so that no price looks like another: a service that is not covered is not free. */
export function toPrice(price: Price): string {
  const { covered = true, copay, coinsurance, per, deductibleApplies = 'no', text } = price;
  if (!covered) return 'Not covered';
  if (copay === undefined && coinsurance === undefined) {
    return text === undefined ? 'No price given' : `“${text}” (as text)`;
  }
  const parts = [
    ...(copay ? [money.format(copay) + (per === undefined ? '' : ` per ${per}`)] : []),
    ...(coinsurance ? [percent.format(coinsurance)] : []),
  ];
  return (parts.join(' and ') || 'Free') + relations[deductibleApplies];
}

const form =
  /^(?:\$ ?(?<copay>(?:\d{1,3}(?:,\d{3})+|\d+)(?:\.\d\d?)?)(?: (?:per|a) (?<per>visit|day|stay|prescription))?)?(?: and )?(?:(?<share>\d+(?:\.\d+)?) ?%)?$/i;

/** Reads a price that somebody types: `$25`, `30%`, `$5 and 50%`, `Free` or `Not covered`. `25` could mean two things. */
export function parsePrice(typed: string): Price | undefined {
  const text = typed.trim();
  if (/^not covered$/i.test(text)) return { covered: false };
  if (/^free$/i.test(text)) return { covered: true, copay: 0 };
  const { copay, per, share } = form.exec(text)?.groups ?? {};
  if ((copay === undefined && share === undefined) || Number(share) > 100) return undefined;
  return {
    covered: true,
    ...(copay !== undefined && { copay: Number(copay.replaceAll(',', '')) }),
    ...(per !== undefined && { per: per.toLowerCase() as NonNullable<Price['per']> }),
    ...(share !== undefined && { coinsurance: Number((Number(share) / 100).toFixed(6)) }),
  };
}
