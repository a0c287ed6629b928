/** How well a name, and a choice under it, fit what somebody typed. */
import { type DrugName, toShortName } from './catalog.ts';
import type { Choice } from './choices.ts';
import { forms, salts, similarForms, toStandardWord, toWords, usualHours, variants } from './label-words.ts';
import { compareAmounts, type Label, readLabel } from './strength.ts';
import { type TypedWord, toTypedWord, typoPenalty } from './typed-word.ts';

export interface Query extends Omit<Label, 'words'> {
  readonly words: readonly TypedWord[];
  readonly usualHours: number | undefined;
  /** Whether it was too long to read whole. */
  readonly isCut: boolean;
}

export interface Name {
  readonly item: DrugName;
  /** The words of a brand, or those of each ingredient of a generic. */
  readonly parts: readonly (readonly string[])[];
  /** The words of each ingredient of a brand. */
  readonly ingredients: readonly (readonly string[])[];
  readonly synonyms: readonly string[];
  /** What only some of its products are, such as divalproex under the name Valproate. */
  readonly qualifiers: readonly string[];
}

export interface NameFit {
  readonly name: Name;
  /** Lower is better. */
  readonly score: number;
  /** The typed words that the name lacks, which must describe the product. */
  readonly rest: readonly TypedWord[];
  /** For each ingredient, the place of the typed word that names it, or -1. Empty for a brand's own name. */
  readonly places: readonly number[];
}

export interface Fit {
  /** Lower is better. */
  readonly score: number;
  /** How many typed words and amounts the product lacks. */
  readonly misses: number;
  /** Whether everything typed is known to be true of it. */
  readonly isSure: boolean;
}

const maxLength = 200;
const maxTerms = 12;
/** A generic ranks before its brands even if only they name the salt, and a wrong dose before a wrong name. */
const penalty = { longerName: 0.5, doubt: 1, synonym: 1.5, brand: 4, ingredient: 20, miss: 40, word: 250 };

const isDescription = (word: string) => salts.has(word) || forms.has(word);
const readWords = (text: string) => readLabel(text).words.map(toStandardWord);
const joinQualifiers = ({ products }: DrugName) =>
  products.flatMap(({ strength = '' }) => /\(([a-z ]+)\)$/.exec(strength)?.[1] ?? []).join(' ');

/** All words by which `fitName` can find the item. */
export const listWords = (item: DrugName): string[] =>
  toWords([item.name, item.genericName, item.synonym, joinQualifiers(item)].join('; '));

export function readQuery(text: string): Query {
  const { words, amounts, ...label } = readLabel(text.slice(0, maxLength));
  return {
    ...label,
    words: [...new Set(words)].slice(0, maxTerms).map((word, at) => toTypedWord(word, at === 0)),
    amounts: amounts.slice(0, maxTerms),
    usualHours: words.map((word) => usualHours.get(word)).find(Boolean),
    isCut: text.length > maxLength || Math.max(words.length, amounts.length) > maxTerms,
  };
}

export function readName(item: DrugName): Name {
  const split = (text: string | undefined) =>
    text?.split(/ \/ |\/(?<!\d ?[a-z]*\/)(?=[a-z])/i).map(readWords) ?? [];
  return {
    item,
    parts: split(toShortName(item)),
    ingredients: split(item.genericName),
    synonyms: toWords(item.synonym),
    qualifiers: toWords(joinQualifiers(item)),
  };
}

const rateAll = ({ rate }: TypedWord, words: readonly string[]) =>
  words.reduce((best, word) => Math.min(best, rate(word)), Infinity);
const rateParts = (typed: TypedWord, parts: Name['parts']) =>
  parts.reduce((best, words) => Math.min(best, rateAll(typed, words)), Infinity);

/** Returns undefined unless the name has the first word. */
export function fitName(name: Name, { words }: Query): NameFit | undefined {
  const rate = (typed: TypedWord) =>
    Math.min(
      rateParts(typed, name.parts),
      rateAll(typed, name.synonyms) + penalty.synonym,
      rateParts(typed, name.ingredients) + penalty.brand,
    );
  const [first] = words;
  if (first === undefined) return undefined;
  const asQualifier = rateAll(first, name.qualifiers) + penalty.synonym;
  if (asQualifier < rate(first) && name.parts.length === 1)
    return { name, score: asQualifier + penalty.longerName, places: [], rest: words };
  if (rate(first) === Infinity) return undefined;
  const named = words.filter(
    (typed) => typed === first || (!isDescription(typed.word) && rate(typed) < Infinity),
  );
  const isOwnName = rateParts(first, name.parts) === rate(first);
  const isBrand = name.ingredients.length > 0;
  const parts = isBrand && !isOwnName ? name.ingredients : name.parts;
  const places =
    parts.length < 2 || (isBrand && isOwnName) ? [] : parts.map((part) => findPlace(named, part));
  const isLonger = parts
    .flat()
    .some((word) => !isDescription(word) && words.every(({ rate }) => rate(word) === Infinity));
  const score =
    named.reduce((sum, typed) => sum + rate(typed), 0) +
    places.filter((place) => place < 0).length * penalty.ingredient +
    (isLonger ? penalty.longerName : 0);
  return { name, score, places, rest: words.filter((typed) => !named.includes(typed)) };
}

const findPlace = (typed: readonly TypedWord[], words: readonly string[]) =>
  typed.findIndex((each) => rateAll(each, words) < Infinity);

export const listSalts = ({ parts, ingredients, synonyms }: Name, { words }: Choice): string[] =>
  [...parts.flat(), ...ingredients.flat(), ...synonyms, ...words].filter((word) => salts.has(word));

const fits = {
  yes: { score: 0, misses: 0, isSure: true },
  partly: { score: penalty.doubt, misses: 0, isSure: true },
  maybe: { score: penalty.doubt, misses: 0, isSure: false },
  no: { score: penalty.miss, misses: 1, isSure: false },
  unknownWord: { score: penalty.word, misses: 1, isSure: false },
} as const satisfies Record<string, Fit>;

export function fitChoice(nameFit: NameFit, choice: Choice, query: Query): Fit {
  const ownSalts = listSalts(nameFit.name, choice);
  const hasOtherSalt = ownSalts.some((salt) => query.words.every(({ word }) => word !== salt));
  const fitWord = (typed: TypedWord): Fit => {
    const { word } = typed;
    if (salts.has(word)) return ownSalts.includes(word) ? fits.yes : hasOtherSalt ? fits.no : fits.maybe;
    if (word === 'ir') return choice.words.has('xr') || choice.words.has('dr') ? fits.no : fits.yes;
    if (rateAll(typed, [...choice.words]) < typoPenalty) return fits.yes;
    if (similarForms.get(word)?.some((form) => choice.words.has(form))) return fits.maybe;
    return forms.has(word) ? fits.no : fits.unknownWord;
  };
  const differs = (typed: number | undefined, own: number | undefined) => (typed ?? own) !== (own ?? typed);
  const all = [
    { score: nameFit.score, misses: 0, isSure: nameFit.score < typoPenalty && !nameFit.places.includes(-1) },
    ...nameFit.rest.map(fitWord),
    ...fitAmounts(nameFit, choice, query),
    query.hours === undefined || query.hours === choice.hours
      ? fits.yes
      : fits[choice.hours ? 'no' : 'maybe'],
    differs(query.usualHours, choice.hours) ? fits.maybe : fits.yes,
    differs(query.volume, choice.doseVolume) ? fits.no : fits.yes,
  ];
  return {
    score: all.reduce((sum, { score }) => sum + score, 0),
    misses: all.reduce((sum, { misses }) => sum + misses, 0),
    isSure: all.every(({ isSure }) => isSure),
  };
}

/** Labels and RxTerms list the ingredients in different orders, so each amount fits any one of them. */
function fitAmounts({ name, places }: NameFit, choice: Choice, { amounts }: Query): Fit[] {
  const own = [...choice.amounts, ...choice.penDoses];
  const used: number[] = [];
  const found = amounts.map((typed): Fit => {
    const answers = own.map((each) => compareAmounts(typed, each, choice.doseVolume));
    const at = answers.findIndex((answer, index) => answer !== undefined && !used.includes(index));
    used.push(at);
    if (at >= 0) return fits[answers[at] ?? 'no'];
    // Such as the 28 of Sprintec 28, or a strength that the label repeats in another unit.
    const isInName = name.item.name.match(/[\d.]+/g)?.includes(`${typed.written}`);
    if (typed.unit === undefined && isInName) return fits.yes;
    return answers.some(Boolean) ? fits[choice.amounts.length === 1 ? 'maybe' : 'no'] : fits.no;
  });
  const order = used.map((at) => places[at] ?? 0);
  const isSwapped = order.some((place, at) => place < (order[at - 1] ?? -1));
  return isSwapped ? [...found, fits.maybe] : found;
}

/** Orders what fits equally well: pills first, and plain ones before their variants. */
export const rankForm = ({ words }: Choice): number =>
  (words.has('tab') || words.has('cap') ? 0 : 2) + Number(variants.some((word) => words.has(word)));
