/** Estimates which of the four usual benefits each tier of a list means, from its words, its number and its drugs. */
import type { CatalogDrug } from './catalog.ts';
import { byGenericPrice, findRank, isExclusion, isFree, readTier } from './tiers.ts';

/** From the cheapest to the most expensive. */
const kinds = ['free', 'generic', 'preferred-brand', 'non-preferred-brand', 'specialty'] as const;
export type DrugKind = (typeof kinds)[number];

export interface TierKind {
  readonly kind: DrugKind;
  /** What it means in some plans instead. */
  readonly other?: DrugKind | undefined;
  /** Whether the list has a cheaper tier for generics. */
  readonly isSecondGeneric?: boolean | undefined;
}

/** The most expensive kind that a name has wins. */
const kindsByWords: readonly (readonly [RegExp, TierKind])[] = [
  [/medical|chemo/, { kind: 'specialty', other: 'non-preferred-brand' }],
  [/specialty/, { kind: 'specialty' }],
  [/non-preferred(?!-generic)|brand-and-generic/, { kind: 'non-preferred-brand' }],
  [/brand|preferred(?!-generic)/, { kind: 'preferred-brand' }],
  [/generic/, { kind: 'generic' }],
];

/** Returns undefined if the words say nothing. */
export function readKind(name: string): TierKind | undefined {
  const tier = readTier(name);
  if (isFree(tier)) return { kind: 'free' };
  return isExclusion(tier) ? undefined : kindsByWords.find(([words]) => words.test(tier.words))?.[1];
}

const unsureGeneric: TierKind = { kind: 'generic', other: 'preferred-brand' };
/** In a plan with one price for generics, a second tier of them may cost as much as a brand. */
const secondGeneric: TierKind = { ...unsureGeneric, isSecondGeneric: true };

/** @param listDrugs returns the drugs of a tier that the catalog knows. Only a list with numbered tiers needs them. */
export function findTierKinds(
  names: readonly string[],
  listDrugs: (name: string) => readonly CatalogDrug[],
): ReadonlyMap<string, TierKind | undefined> {
  const found = new Map(names.map((name) => [name, readKind(name)]));
  const generics = names.filter((name) => found.get(name)?.kind === 'generic').sort(byGenericPrice);
  for (const name of generics.slice(1)) found.set(name, secondGeneric);

  const isOpen = (name: string) => found.get(name) === undefined && !isExclusion(readTier(name));
  for (const name of names) if (isOpen(name) && findRank(name) === 0) found.set(name, { kind: 'free' });
  const numbered = names
    .filter((name) => findRank(name) !== undefined && found.get(name)?.kind !== 'free')
    .sort((a, b) => (findRank(a) ?? 0) - (findRank(b) ?? 0));
  if (!numbered.some(isOpen)) return found;
  const guesses = guessByDrugs(numbered.map(listDrugs)) ?? guessByPosition(numbered.length);
  for (const [at, name] of numbered.entries()) if (isOpen(name)) found.set(name, guesses[at]);
  return found;
}

const minCommonBrands = 3;
const minTargetedShare = 0.1;

export const countCommonBrands = (drugs: readonly CatalogDrug[]): number =>
  new Set(drugs.flatMap(({ commonBrand }) => commonBrand ?? [])).size;

/** The lowest tier with several common brands is that of preferred brands. Returns undefined if there is none. */
function guessByDrugs(tiers: readonly (readonly CatalogDrug[])[]): TierKind[] | undefined {
  const preferred = tiers.findIndex((drugs) => countCommonBrands(drugs) >= minCommonBrands);
  if (preferred < 0) return undefined;
  return tiers.map((drugs, at): TierKind => {
    if (at < preferred) return at === 0 ? { kind: 'generic' } : secondGeneric;
    if (at === preferred) return { kind: 'preferred-brand' };
    const targeted = drugs.filter(({ isTargeted }) => isTargeted).length;
    if (targeted === 0 || targeted < minTargetedShare * drugs.length) return { kind: 'non-preferred-brand' };
    return { kind: 'specialty', other: at === preferred + 1 ? 'non-preferred-brand' : undefined };
  });
}

/** Lists with five tiers or more have two for generics. */
function guessByPosition(count: number): TierKind[] {
  const lowest: TierKind[] = [
    ...(count > 4 ? [unsureGeneric, secondGeneric] : [unsureGeneric]),
    { kind: 'preferred-brand', other: 'non-preferred-brand' },
    { kind: 'non-preferred-brand', other: 'specialty' },
  ];
  return Array.from(
    { length: count },
    (_, at) => lowest[at] ?? { kind: 'specialty', other: 'non-preferred-brand' },
  );
}

/** A drug in two tiers is estimated at the more expensive one. */
export function chooseMostExpensive(tiers: readonly (TierKind | undefined)[]): TierKind | undefined {
  const [highest, next] = tiers
    .filter((tier) => tier !== undefined)
    .sort((a, b) => kinds.indexOf(b.kind) - kinds.indexOf(a.kind));
  const isSecondGeneric = tiers.some((tier) => tier?.isSecondGeneric) || undefined;
  const other = next?.kind === highest?.kind ? undefined : next?.kind;
  return highest && { kind: highest.kind, other: highest.other ?? other, isSecondGeneric };
}
