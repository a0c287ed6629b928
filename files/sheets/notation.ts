import { hasMisplacedComma, isEither, type NumberNotation } from '../../src/plan/written-values.ts';

/** How a file writes numbers and days that can be read in two ways. */
export interface Notation extends NumberNotation {
  /** Whether `1/4/2026` is in April or in January; undefined if the file has both orders. */
  readonly order: 'day first' | 'month first' | undefined;
  /** Whether a date such as `15.4.2027` shows that the day is first, and none contradicts that. */
  readonly showsDayFirst?: true;
}

/** The notation of CMS files and US spreadsheets. */
export const american: Notation = { thousands: ',', order: 'month first' };

/** The notation of numeric cells, as opposed to numbers typed as text. */
export const exact: Notation = { thousands: 'nothing', order: undefined };

/** Infers a file's notation from its unambiguous cells. */
export class NotationFinder {
  readonly #decimals = new Set<string>();
  readonly #orders = new Set<Notation['order']>();
  /** Whether a date with points, such as `15.4.2027`, has its day first. Such dates do not decide `order`. */
  #hasDayBeforePoint = false;
  /** The first number like `412,3456`, which by itself may be a typo. */
  #unrounded: string | undefined;
  #hasUnroundedCommas = false;
  /** How many dollar amounts have a decimal comma (`$15,00`), and how many have a thousands comma (`$2,500`). */
  readonly #dollarCommas = { decimal: 0, thousands: 0 };
  /** Whether a number without a leading `$` has a decimal comma, as `12,5%` does. */
  #hasOtherDecimalComma = false;
  #hasThousandsPoint = false;

  /**
   * Records the notation of an unambiguous text, such as `30,50` or `15/4/2026`.
   *
   * @param delimiter the delimiter of the CSV file that the text is from
   * @param cellCount how many cells have this text
   */
  add(text: string, delimiter?: string, cellCount = 1): void {
    const [day, one, other] = /^(\d{1,4})[./-](\d{1,2})[./-]\d{1,4}\b/.exec(text) ?? [];
    if (day !== undefined) {
      if (/^\d\d?[/-]/.test(day) && Number(one) > 12) this.#orders.add('day first');
      else if (Number(other) > 12) this.#orders.add('month first');
      this.#hasDayBeforePoint ||= /^\d\d\./.test(day) && Number(one) > 12;
      return;
    }
    for (const [number] of text.matchAll(/\d[\d.,]*[.,]\d+/g)) {
      const [last = ''] = /[.,](?=\d+$)/.exec(number) ?? [];
      const signs = number.replaceAll(/\d/g, '');
      const isRepeated = signs.length > 1 && new Set(signs).size === 1;
      // A single separator before three digits, as in `1,250`, is ambiguous.
      if (isRepeated) this.#decimals.add(last === ',' ? '.' : ',');
      else if (signs === ',' && hasMisplacedComma(number)) this.#addUnrounded(number, text, delimiter);
      else if (signs.length > 1 || !isEither(number)) this.#decimals.add(last);
      this.#countSeparator(number, text, cellCount);
    }
  }

  #countSeparator(number: string, text: string, cellCount: number): void {
    const isDollars = text.includes(`$${number}`) || text.includes(`$ ${number}`);
    if (/^\d+,\d\d?$/.test(number)) {
      if (isDollars) this.#dollarCommas.decimal += cellCount;
      else this.#hasOtherDecimalComma = true;
    } else if (/^[1-9]\d{0,2}\.\d{3}(?:[.,]|$)/.test(number)) this.#hasThousandsPoint = true;
    else if (isDollars && isEither(number)) this.#dollarCommas.thousands += cellCount;
  }

  /** Whether the decimal commas are typos, which must not decide how the file's other amounts are read. */
  #areDecimalCommasTypos(): boolean {
    if (this.#hasUnroundedCommas || this.#hasOtherDecimalComma) return false;
    if (this.#hasThousandsPoint && !this.#decimals.has('.')) return false;
    const { decimal, thousands } = this.#dollarCommas;
    return decimal > 0 && decimal <= thousands;
  }

  /**
   * Records a number such as `412,3456`. It shows that the file has decimal commas only together with other evidence,
   * because it may be a typo, as `$2,0000` is.
   */
  #addUnrounded(number: string, text: string, delimiter: string | undefined): void {
    // Spreadsheets write semicolons where the comma is the decimal sign.
    if (text.includes(`${number}%`) || (delimiter === ';' && !text.includes('$')))
      this.#hasUnroundedCommas = true;
    if (number.endsWith('00')) return;
    this.#unrounded ??= number;
    if (text.startsWith('0,') || number !== this.#unrounded) this.#hasUnroundedCommas = true;
  }

  find(): Notation {
    const [decimal = this.#hasUnroundedCommas ? ',' : '.', isMixed] = this.#decimals;
    const [order = 'month first', otherOrder] = this.#orders;
    const showsDayFirst =
      (this.#hasDayBeforePoint || order === 'day first') && !this.#orders.has('month first');
    return {
      thousands: isMixed !== undefined ? undefined : decimal === ',' ? '.' : ',',
      order: otherOrder === undefined ? order : undefined,
      ...(showsDayFirst && { showsDayFirst }),
    };
  }

  /**
   * Like `find`, but takes `$15,00` for a typo if at least as many amounts are written like `$2,500`, and nothing else,
   * such as `12,5%`, points to decimal commas.
   */
  findDespiteTypos(): Notation {
    const notation = this.find();
    return this.#areDecimalCommasTypos()
      ? { ...notation, thousands: ',', refusesDecimalCommas: true }
      : notation;
  }
}
