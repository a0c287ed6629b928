/** What the words of a tier's name say for certain. Insurers name their tiers freely. `tier-kinds.ts` estimates the rest. */
import type { GenericLevel } from './second-generic.ts';

const numberWords = ['zero', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];
/** `TIER-TWO` holds generics at one insurer and brands at another, so a number says nothing. */
const isNumber = (word: string) => /^[1-9][a-z]?$/.test(word) || numberWords.indexOf(word) > 0;
const filler = /^(?:tier|drugs?|medications?)$/;
/** Some insurers write these without anything between them. */
const joinedWords =
  /non(?=pref|form)|preferred|generics?|brands?|specialty|medical|services?|drugs?|zero|cost|shar(?:e|ing)|preventive|tier/g;

export interface Tier {
  /** In lowercase and without numbers: `preferred-brand` for `THREE-PREFERRED-BRAND`. Empty for `TIER-TWO`. */
  readonly words: string;
  readonly number: string;
}

export function readTier(name: string): Tier {
  const all = name
    .toLowerCase()
    .replace('preventative', 'preventive')
    .replaceAll(joinedWords, ' $& ')
    .replaceAll(/(generic|brand)s/g, '$1')
    .split(/[^a-z0-9]+/)
    .filter((word) => word !== '' && !filler.test(word));
  return {
    words: all
      .filter((word) => !isNumber(word))
      .join('-')
      .replace(/^(generic|brand|specialty)-((?:non-)?preferred)$/, '$2-$1'),
    number: all.filter(isNumber).join('-'),
  };
}

/** Returns the place of a numbered tier, in which `TIER-ONE-B` follows `TIER-ONE-A`; undefined without a number. */
export function findRank(name: string): number | undefined {
  const words = name.toLowerCase().match(/\d|[a-z]+/g) ?? [];
  const [first] = words
    .map((word) => (/\d/.test(word) ? Number(word) : numberWords.indexOf(word)))
    .filter((each) => each >= 0);
  const letter = /^[a-z]$/.exec(words.at(-1) ?? '')?.[0];
  return first === undefined ? undefined : first + (letter?.charCodeAt(0) ?? 0) / 1_000;
}

/** A tier that also names a kind of drug, such as `PREVENTIVE-BRAND`, may only waive the deductible. */
const preventive =
  /^(?:(?:zero|0)-)?(?:aca-)?(?:(?:(?:zero|0)-)?(?:cost|dollar)-(?:share-|sharing-)?)?prevent(?:ive)?(?:-care|-services)?$/;

export const isFree = ({ words }: Tier): boolean => preventive.test(words);

const generic = /^(?:(?:non-)?preferred-)?generic$/;
/** Every plan files these four benefits. */
const standard = /^(generic|(?:non-)?preferred-brand|specialty)(?:-and-other-high-cost)?$/;
const optional =
  /^(?:(?:non-)?preferred-(?:generic|specialty|brand-specialty)|medical-service|medical-benefit)$/;

/** Whether a list names a drug only to say that it is not covered as usual. */
export const isExclusion = ({ words }: Tier): boolean =>
  /(?:not|non)-(?:covered|formulary)|exclu/.test(words);

/** Unlike a non-formulary tier, which often has a price, such a tier is estimated as not covered. */
export const isRefusal = ({ words }: Tier): boolean => /(?:not|non)-covered|exclu/.test(words);

/** `free`, or the benefits that a tier can mean. The first that the plan has applies. */
export type TierPrice = 'free' | readonly string[];

/** @param others all tiers of the same list */
export function findTierPrice({ words, number }: Tier, others: readonly Tier[]): TierPrice {
  if (preventive.test(words)) return 'free';
  // `TIER-1-GENERIC` and `TIER-2-GENERIC` differ in price, and one benefit cannot be right for both.
  if (others.some((other) => other.words === words && other.number !== number)) return [];
  const [, name] = standard.exec(words) ?? [];
  if (name !== undefined) return [`${name}-drugs`];
  if (!optional.test(words)) return [];
  const own = [`${words}-drugs`, `${words}-drug`, words];
  const isOnlyGenericTier =
    generic.test(words) && others.every((other) => other.words === words || !isForGenerics(other));
  return isOnlyGenericTier ? [...own, 'generic-drugs'] : own;
}

/** Sorts the names of tiers for generics, the cheapest first. */
export function byGenericPrice(a: string, b: string): number {
  const toOrder = (name: string) => (/non/i.test(name) ? 2 : /preferred/i.test(name) ? 0 : 1);
  return (findRank(a) ?? 0) - (findRank(b) ?? 0) || toOrder(a) - toOrder(b);
}

/** @param names of all tiers of the same list */
export function findGenericLevel(name: string, names: readonly string[]): GenericLevel | undefined {
  const { words, number } = readTier(name);
  if (!generic.test(words)) return undefined;
  if (words === 'non-preferred-generic') return 'second';
  const generics = names.filter((each) => isForGenerics(readTier(each))).sort(byGenericPrice);
  if (generics.length > 1) return name === generics.at(-1) ? 'second' : 'first';
  if (words === 'preferred-generic' || number === '1a') return 'first';
  return number === '1b' ? 'second' : 'either';
}

const isForGenerics = ({ words }: Tier): boolean => /generic/.test(words) && !/brand|specialty/.test(words);
