/** Numbers and placeholders as people write them, in a price or in any other cell. */

export interface NumberNotation {
  /** What separates thousands in `1?250`; undefined if the file has both decimal signs. */
  readonly thousands: ',' | '.' | 'nothing' | undefined;
  /** Whether the file's other amounts, such as `$2,500`, show that `$15,00` is a typo, and has no decimal comma. */
  readonly refusesDecimalCommas?: boolean;
}

/** Whether a cell states that a value does not apply. */
export const saysNothing = (text: string): boolean =>
  /^(?:|(?:per (?:person|group) )?not applicable|n\/?a|none|[-\u2013\u2014])$/i.test(text);

/** Spaces and apostrophes that separate thousands: `1 000`. */
const gaps = /(?<=\d)[ \u00A0\u2009\u202F'\u2019](?=\d{3}(?!\d))/g;

/**
 * Reads a number as people and spreadsheets write it: `1250`, `1,250.00`, `1.250,00`, `0,25`. `1,250` and `1.250` follow
 * the notation. Returns undefined for a text that is no number, or could be either of two.
 */
export function readNumber(
  text: string,
  { thousands }: NumberNotation = { thousands: ',' },
): number | undefined {
  const number = text.replaceAll(gaps, '');
  if (/^\d+(?:\.\d+)?(?:e[+-]?\d+)?$/i.test(number) && (thousands === 'nothing' || !isEither(number)))
    return Number(number);
  if (isEither(number)) {
    return thousands !== undefined && number.includes(thousands)
      ? Number(number.replace(thousands, ''))
      : undefined;
  }
  if (/^[1-9]\d{0,2}(?:,\d{3})+(?:\.\d+)?$/.test(number)) return Number(number.replaceAll(',', ''));
  if (/^[1-9]\d{0,2}(?:\.\d{3})+(?:,\d+)?$/.test(number))
    return Number(number.replaceAll('.', '').replace(',', '.'));
  return /^\d+,\d+$/.test(number) ? Number(number.replace(',', '.')) : undefined;
}

/** Whether the sign before the last three digits could separate thousands or decimals. */
export const isEither = (number: string): boolean => /^[1-9]\d{0,2}[.,]\d{3}$/.test(number);

/**
 * Whether the comma in an amount of dollars separates neither thousands nor cents: `2,0000`, `1500,000`, `0,500`. In a
 * file with decimal commas, that is an amount that was not rounded.
 */
export function hasMisplacedComma(
  amount: string,
  { thousands, refusesDecimalCommas }: NumberNotation = { thousands: ',' },
): boolean {
  if (refusesDecimalCommas && hasCommaBeforeCents(amount)) return true;
  return thousands === ',' && /^[^.,]+,\d{3}[^.,]*$/.test(amount) && !isEither(amount);
}

/** Whether a text has a number such as `15,00`, which has either a decimal comma or a digit too few. */
export const hasCommaBeforeCents = (text: string): boolean => /\d,\d\d?(?!\d)/.test(text);

/** Writes a number so that `readNumber` reads it: not `1.250`, but `1.2500`. */
export const writeNumber = (number: number): string => String(number).replace(/\.\d{3}$/, '$&0');
