/** Many plans file a second, more expensive benefit for generics, under a name that their drug list does not use. */
import type { PlanCard } from '../../../src/plan/rating/rate-card.ts';

export const firstGeneric = 'generic-drugs';

const codes = ['tier-1b-generic-drugs', 'tier-2-generic-drugs', 'non-preferred-generic-drugs'];

export const findSecondGeneric = ({ benefits }: PlanCard): string | undefined =>
  codes.find((code) => benefits[code]?.covered);

/** Which of two such benefits a tier means. `either`: the list has all of its generics in one tier. */
export type GenericLevel = 'first' | 'second' | 'either';

/** Returns undefined if the list does not say which of two different prices applies. */
export function chooseGeneric(
  level: GenericLevel,
  second: string,
  { benefits }: PlanCard,
): string | undefined {
  if (level !== 'either') return level === 'first' ? firstGeneric : second;
  const terms = ['copay', 'coinsurance', 'deductibleApplies'] as const;
  return terms.every((term) => benefits[firstGeneric]?.[term] === benefits[second]?.[term])
    ? firstGeneric
    : undefined;
}
