/** Who pays a premium, and which family tier a household is in. */

export interface Person {
  readonly age: number;
  readonly usesTobacco?: boolean | undefined;
  /** Matters only for family tiers. */
  readonly relationship?: 'self' | 'spouse' | 'dependent' | undefined;
}

/** The people who enroll in a plan together, as insurers rate them. Build it once to price many plans. */
export interface Household {
  readonly size: number;
  /** The people whose rates add up to a premium by age. */
  readonly payers: readonly Person[];
  /** Undefined if no tier describes these people, such as three adults. */
  readonly tier: FamilyTier | undefined;
  readonly oldestAge: number;
}

export const familyTiers = [
  'adult',
  'adultAndOneChild',
  'adultAndTwoChildren',
  'adultAndThreeOrMoreChildren',
  'couple',
  'coupleAndOneChild',
  'coupleAndTwoChildren',
  'coupleAndThreeOrMoreChildren',
] as const;
export type FamilyTier = (typeof familyTiers)[number];

/** Younger people are rated as children (45 CFR 147.102(c)) and can buy child-only plans (45 CFR 147.150(c)). */
export const adultAge = 21;
/** Children can stay on a parent's plan until they turn 26 (45 CFR 147.120). */
export const independentAge = 26;
/** By age, only the oldest children pay (45 CFR 147.102(c)(1)). */
const maxPayingChildren = 3;
/** Tiers exist for none, one, two, and three or more children. */
const tiersPerAdultCount = 4;

export function toHousehold(people: readonly Person[]): Household {
  const oldestFirst = people.toSorted((a, b) => b.age - a.age);
  // A couple under 21 are not among the three children who pay. In a child-only policy, `self` is one of them.
  const hasSpouse = people.some(({ relationship }) => relationship === 'spouse');
  const isChild = ({ age, relationship }: Person) =>
    age < adultAge && !(hasSpouse && (relationship === 'self' || relationship === 'spouse'));
  const children = oldestFirst.filter(isChild).slice(0, maxPayingChildren);
  return {
    size: people.length,
    payers: [...oldestFirst.filter((each) => !isChild(each)), ...children],
    tier: findTier(oldestFirst),
    oldestAge: oldestFirst[0]?.age ?? 0,
  };
}

/** The tax credit is calculated from premiums without tobacco surcharges (26 CFR 1.36B-3(e)). */
export const toTobaccoFreeHousehold = (people: readonly Person[]): Household =>
  toHousehold(people.map(({ age, relationship }) => ({ age, relationship })));

export const hasOnlyChildren = ({ oldestAge }: Household): boolean => oldestAge < adultAge;

/** Where relationships are not stated, the two oldest adults are a couple and everyone else under 26 is a dependent. */
function findTier(oldestFirst: readonly Person[]): FamilyTier | undefined {
  if (oldestFirst.length === 1) return 'adult';
  let adults = oldestFirst.filter(
    ({ relationship }) => relationship === 'self' || relationship === 'spouse',
  ).length;
  for (const { age, relationship } of oldestFirst) {
    if (relationship !== undefined) continue;
    if (age >= adultAge && adults < 2) adults++;
    else if (age >= independentAge) return undefined;
  }
  if (adults === 0 || adults > 2) return undefined;
  const children = Math.min(oldestFirst.length - adults, tiersPerAdultCount - 1);
  return familyTiers[(adults - 1) * tiersPerAdultCount + children];
}
