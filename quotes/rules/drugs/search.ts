/** Finds drugs by what a bottle says, despite a typo. It runs on the shopper's device. */
import { groupBy } from '../../../src/lib/group-by.ts';
import type { DrugNames } from '../../../src/plan/types.ts';
import { type DrugName, toBrand, toMedicine } from './catalog.ts';
import { type Choice, listChoices } from './choices.ts';
import {
  type Fit,
  fitChoice,
  fitName,
  listSalts,
  listWords,
  type NameFit,
  type Query,
  rankForm,
  readName,
  readQuery,
} from './fit.ts';
import { variants } from './label-words.ts';
import { typoPenalty } from './typed-word.ts';

export interface DrugMatch extends DrugName {
  /** Whether it differs from what was typed: in spelling, strength, salt or form. */
  readonly isInexact: boolean;
  /** Whether its first product is certainly the one meant. Only the first match can be. */
  readonly isClear: boolean;
}

interface Candidate extends Fit {
  readonly nameFit: NameFit;
  readonly choice: Choice;
}

/** Only the names that fit best have their products compared. */
const maxNames = 300;

/**
 * Returns a search that gives the best matches first. Each has one product for each medicine that fits: `lipitor 20`
 * has only that strength. If nothing fits, it gives what comes closest.
 */
export function openSearch({ items }: DrugNames): (text: string, limit: number) => DrugMatch[] {
  const index = [
    ...groupBy(
      items.flatMap((item) => listWords(item).map((word) => ({ word, item }))),
      ({ word }) => word,
    ),
  ];
  const [getName, getChoices] = [oncePerItem(readName), oncePerItem(listChoices)];
  return (text, limit) => {
    const query = readQuery(text);
    const [first] = query.words;
    if (first === undefined) return [];
    const found = index.flatMap(([word, uses]) => (first.rate(word) < Infinity ? uses : []));
    const all = [...new Set(found.map(({ item }) => item))]
      .flatMap((item) => fitName(getName(item), query) ?? [])
      .sort((a, b) => a.score - b.score || compareNames(a, b))
      .slice(0, maxNames)
      .flatMap((nameFit) =>
        getChoices(nameFit.name.item).map((choice) => ({
          nameFit,
          choice,
          ...fitChoice(nameFit, choice, query),
        })),
      )
      .sort((a, b) => a.score - b.score || rankForm(a.choice) - rankForm(b.choice));
    const [best] = all;
    if (best === undefined) return [];
    const closest = all.filter(({ misses }) => misses <= best.misses);
    const offered = [...groupBy(closest, toIdentity).values()].flatMap((packages) => packages.slice(0, 1));
    const isClear = isMeant(best, all, query) && offered.slice(1).every((other) => isRuledOut(other, best));
    return [...groupBy(offered, ({ nameFit }) => nameFit)].slice(0, limit).map(([nameFit, group], at) => ({
      ...nameFit.name.item,
      products: group.map(({ choice }) => choice.product),
      isInexact: nameFit.score >= typoPenalty || group.every(({ misses }) => misses > 0),
      isClear: isClear && at === 0,
    }));
  };
}

function oncePerItem<Result>(read: (item: DrugName) => Result): (item: DrugName) => Result {
  const known = new Map<DrugName, Result>();
  return (item) => {
    const result = known.get(item) ?? read(item);
    known.set(item, result);
    return result;
  };
}

const compareNames = (a: NameFit, b: NameFit) => a.name.item.name.length - b.name.item.name.length;

const toIdentity = ({ nameFit, choice: { product } }: Candidate) =>
  `${toMedicine(product)} ${toBrand(nameFit.name.item, product) ?? ''}`;

function isMeant({ isSure, nameFit, choice }: Candidate, all: readonly Candidate[], query: Query): boolean {
  // "Zyrtec 120 mg" is not Zyrtec-D merely because Zyrtec has no such strength.
  if (!isSure || query.isCut || all.some((other) => other.nameFit.score < nameFit.score)) return false;
  if (!choice.words.has('xr') || query.hours !== undefined || query.words.some(({ word }) => word === 'xr'))
    return true;
  // An extended release must be asked for, unless the brand has nothing else.
  const alike = all.filter((other) => other.nameFit.score === nameFit.score);
  const isBrand = toBrand(nameFit.name.item, choice.product) !== undefined;
  return isBrand && alike.every((other) => other.choice.words.has('xr'));
}

/** "Metformin 500 mg" is not the extended release, but "metoprolol 25 mg" may be either salt. */
function isRuledOut(other: Candidate, best: Candidate): boolean {
  if (other.score > best.score) return true;
  const [theirs, ours] = [other.choice.words, best.choice.words];
  const toSalts = ({ nameFit, choice }: Candidate) =>
    [...new Set(listSalts(nameFit.name, choice))].sort().join();
  const toAmounts = ({ choice }: Candidate) => choice.amounts.map(({ value }) => value).join();
  return (
    variants.some((word) => theirs.has(word) && !ours.has(word)) &&
    variants.every((word) => theirs.has(word) || !ours.has(word)) &&
    ['tab', 'cap'].some((form) => theirs.has(form) && ours.has(form)) &&
    toSalts(other) === toSalts(best) &&
    toAmounts(other) === toAmounts(best)
  );
}
