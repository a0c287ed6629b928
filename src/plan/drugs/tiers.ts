/** Which benefit pays for a tier of a drug list. Insurers name their tiers freely, so only the words can tell. */

/** `TIER-TWO` holds generics at one insurer and brands at another, so a number says nothing. */
const number = /^(?:[1-9][a-z]?|one|two|three|four|five|six|seven|eight|nine)$/;
const filler = /^(?:tier|drugs?|medications?)$/;

export interface Tier {
  /** In lowercase and without numbers: `preferred-brand` for `THREE-PREFERRED-BRAND`. Empty for `TIER-TWO`. */
  readonly words: string;
  readonly number: string;
}

export function readTier(name: string): Tier {
  const all = name
    .toLowerCase()
    .replace(/\bnon(?=[a-z])/, 'non ')
    .replace('preventative', 'preventive')
    .replace(/(generic|brand)s/, '$1')
    .split(/[^a-z0-9]+|(?<=tier)(?=\d)/)
    .filter((word) => word !== '' && !filler.test(word));
  return {
    words: all.filter((word) => !number.test(word)).join('-'),
    number: all.filter((word) => number.test(word)).join('-'),
  };
}

/** A tier that also names a kind of drug, such as `PREVENTIVE-BRAND`, may only waive the deductible. */
const preventive = /^(?:aca-)?(?:(?:zero|0)-cost-(?:share-|sharing-)?)?preventive(?:-care)?$/;
const generic = /^(?:(?:non-)?preferred-)?generic$/;
/** Every plan files these four benefits. */
const standard = /^(generic|(?:non-)?preferred-brand|specialty)(?:-and-other-high-cost)?$/;
const optional =
  /^(?:(?:non-)?preferred-(?:generic|specialty|brand-specialty)|medical-service|medical-benefit)$/;

/** Whether a list names a drug only to say that it is not covered as usual. */
export const isExclusion = ({ words }: Tier): boolean =>
  /(?:not|non)-(?:covered|formulary)|exclu/.test(words);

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

const isForGenerics = ({ words }: Tier): boolean => /generic/.test(words) && !/brand|specialty/.test(words);
