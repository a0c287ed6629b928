/** A whole price in one cell. It extends the grammar of `cost-sharing.ts` by what catalogs and the editor accept. */
import { hasAmount, notCovered, type Price, readPrice } from '../../../src/plan/care/cost-sharing.ts';
import { readNumber, writeNumber } from '../../sheets/cells.ts';
import type { Notation } from '../../sheets/notation.ts';
import type { Parse } from '../../sheets/row.ts';

/** A longer cell is prose. */
const maxPriceLength = 200;

const spellings: readonly (readonly [written: RegExp, usual: string])[] = [
  [/^you pay (?=\$|[\d.]+ ?%)/, ''],
  [/^(?:covered in full|fully covered|paid in full|no chg)\b/, 'no charge'],
  [/^(?:covered (?:at )?100 ?%|100 ?% covered)/, 'no charge'],
  [/^(?:uncovered|not cov|no coverage|no benefit)$/, 'not covered'],
  [/,? then covered in full$/, ''],
  [/ a\/?d$/, ' after deductible'],
  [/(?: per | ?\/ ?)admit\b/, ' per admission'],
  [/\bco-?ins\b\.?/g, 'coinsurance'],
  [/\bded\b\.?/g, 'deductible'],
  [/\bcpy\b/, 'copay'],
  [/ and then /, ' then '],
  [/ once (?:the )?deductible is met$/, ' after deductible'],
  [/^deductible only$/, 'no charge after deductible'],
  [/^deductible(?:,? then | \+ | and |\/)(.+)$/, '$1 after deductible'],
  [/^\$?(\d[\d.,]*?(?: co-?pay)?),? then (?=[\d.,]+ ?%)/, '$$$1 and '],
];

/** Rewords a price such as `Covered in full` or `Ded/20%` for the grammar of `cost-sharing.ts`. */
export function toUsualWords(text: string): string {
  let words = text.toLowerCase().replaceAll(/\s+/g, ' ');
  for (const [written, usual] of spellings) words = words.replace(written, usual);
  return words;
}

/**
 * Returns the number of `0.25` or `20 after deductible`, where no sign or word says whether it is dollars or a share.
 */
export function readBareNumber(
  text: string,
  notation: Notation,
): { number: number; rest: string } | undefined {
  const [, digits, rest = ''] = /^([\d.,]*\d)(\D*)$/.exec(text) ?? [];
  if (digits === undefined || /%|co-?(?:pay|ins)/i.test(rest)) return undefined;
  const number = readNumber(digits.replace(/^\./, '0.'), notation);
  return number === undefined ? undefined : { number, rest };
}

/** Reads a price, `Covered`, or `Not covered`. It has `deductibleApplies` only if the text says so. */
export const readCatalogPrice: Parse<Price> = (text, notation) => {
  if (text.length > maxPriceLength) return undefined;
  const words = toUsualWords(text);
  // A bare "No" is not read as "not covered," because under "Copay" it could mean that the service is free.
  if (words === 'covered' || words === 'not covered') return { covered: words === 'covered' };
  // The cell may hold a copay or coinsurance, so 0.25 could be 25 cents or 25%.
  const bare = readBareNumber(words, notation)?.number ?? 0;
  if (bare > 0 && bare < 1) return undefined;
  const read = readPrice(
    words,
    '',
    () => {},
    () => notation,
  );
  if (read === undefined || !hasAmount(read)) return undefined;
  const { text: _, deductibleApplies, ...amounts } = read;
  const namesDeductible = deductibleApplies !== undefined && words.includes('deductible');
  return { covered: true, ...amounts, ...(namesDeductible && { deductibleApplies }) };
};

const relations = { no: ', no deductible', first: ' after deductible', also: ', then deductible' } as const;

/** Formats a share as a percentage. It rounds, because 0.07 * 100 is 7.000000000000001. */
export const writePercent = (share: number): string => `${writeNumber(Number((share * 100).toFixed(6)))}%`;

const writeDollars = (amount: number): string => `$${writeNumber(amount).replace(/\.\d$/, '$&0')}`;

/** Writes a price with all its terms, and in words, so that no spreadsheet takes it for a number. */
export function writeCatalogPrice(price: Price, writeCopay = writeDollars): string {
  const { covered = true, copay, coinsurance, per, deductibleApplies } = price;
  if (!covered) return notCovered;
  if (!hasAmount(price)) return 'Covered';
  const parts: string[] = [];
  if (copay) parts.push(`${writeCopay(copay)} copay`);
  if (coinsurance) parts.push(`${writePercent(coinsurance)} coinsurance`);
  const [first = 'No charge', ...others] = parts;
  const amounts = [per === undefined ? first : `${first} per ${per}`, ...others].join(' and ');
  return deductibleApplies === undefined ? amounts : amounts + relations[deductibleApplies];
}
