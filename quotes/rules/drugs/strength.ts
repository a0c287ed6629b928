/** Reads and compares strengths as labels, RxTerms and RxNorm write them. */
import { normalize, splitWords } from './label-words.ts';

export interface Amount {
  /** The number in the text. */
  readonly written: number;
  /** All weights and percentages become `mg`. */
  readonly unit: string | undefined;
  readonly value: number;
  /** The value in each milliliter, gram or hour, for a concentration or a patch. */
  readonly rate: number | undefined;
}

export interface Label {
  readonly words: readonly string[];
  /** One for each ingredient. */
  readonly amounts: readonly Amount[];
  /** In milliliters. */
  readonly volume: number | undefined;
  readonly puffs: number | undefined;
  /** How long an extended release lasts. */
  readonly hours: number | undefined;
}

const units: readonly (readonly [spellings: RegExp, unit: string, factor: number])[] = [
  [/^mg$/, 'mg', 1],
  [/^(?:mcg|ug)$/, 'mg', 0.001],
  [/^g/, 'mg', 1_000],
  [/^%$/, 'mg', 10],
  [/^(?:un|iu)/, 'unt', 1],
  [/^meq$/, 'meq', 1],
];
const divisors: Readonly<Record<string, number>> = { ml: 1, g: 1, gm: 1, mg: 0.001, hr: 1, day: 24 };

const number = String.raw`(?:\d*\.)?\d+`;
/** Such as `20-12.5 mg`, `400 mg/5 ml`, `90 mcg/puff`, and `24 hr`. In `5 mg/325 mg`, the slash separates ingredients. */
export const quantity = new RegExp(
  String.raw`(${number}(?: ?[-/] ?${number}(?![\d.]| ?ml))*)[ -]?` +
    `(%|(?:mg|mcg|ug|gm?|grams?|meq|uni?ts?|iu|ml|h(?:ou)?rs?|puffs?|actuat)(?![a-z]))?` +
    `(?:(?: ?/ ?| per )(?:(${number}) ?(?=ml|hr))?(ml|gm?|mg|hr|day|puff|act[a-z]*|spray|inh|dose)(?![a-z]))?`,
  'g',
);

export function readLabel(text: string): Label {
  const plain = normalize(text).replaceAll(/\bu-?(\d00)\b/g, '$1 unt/ml');
  const amounts: Amount[] = [];
  let [volume, puffs, hours]: (number | undefined)[] = [];
  for (const [, numbers = '', spelling = '', size, per = ''] of plain.matchAll(quantity)) {
    const all = numbers.split(/[-/]/).map(Number);
    if (spelling === 'ml') [volume] = all;
    else if (spelling.startsWith('h')) [hours] = all;
    else if (/^(?:puff|actuat)/.test(spelling)) [puffs] = all;
    else {
      const [, unit, factor = 1] = units.find(([spellings]) => spellings.test(spelling)) ?? [];
      const divisor = spelling === '%' ? 1 : divisors[per];
      if (per === 'ml' && size !== undefined) volume ??= Number(size);
      for (const written of all) {
        const value = written * factor;
        amounts.push({ written, unit, value, rate: divisor && value / divisor / Number(size ?? 1) });
      }
    }
  }
  return { words: splitWords(plain.replaceAll(quantity, ' ')), amounts, volume, puffs, hours };
}

const isEqual = (a: number, b: number) => Math.abs(a - b) <= 1e-9 * b;
/** RxNorm rounds what it calculates: 2.5 mg/3 ml is 0.83 mg/ml. */
const compareRounded = (a: number, b: number) =>
  isEqual(a, b) ? 'yes' : Math.abs(a - b) <= 0.03 * b ? 'maybe' : undefined;

/**
 * `partly` means that the label leaves out the volume, as in "400 mg" for 400 mg/5 ml. `maybe` means that it rounds, or
 * leaves out the unit, as in "50" for 0.05 mg.
 * @param doseVolume the milliliters in a product that is used up at once
 */
export function compareAmounts(typed: Amount, own: Amount, doseVolume: number | undefined) {
  if (typed.unit !== undefined && typed.unit !== own.unit) return undefined;
  if (typed.rate !== undefined)
    return own.rate === undefined ? undefined : compareRounded(typed.rate, own.rate);
  // A syringe of 5 mg/ml with 0.5 ml is the dose of 2.5 mg, and must not pass for that of 5 mg.
  if (own.rate !== undefined && doseVolume !== undefined)
    return compareRounded(typed.value, own.rate * doseVolume);
  if (typed.unit !== undefined)
    return isEqual(typed.value, own.value) ? (own.rate === undefined ? 'yes' : 'partly') : undefined;
  if (typed.written === own.written) return 'yes';
  return [1_000, 0.001].some((factor) => isEqual(typed.written, own.written * factor)) ? 'maybe' : undefined;
}
