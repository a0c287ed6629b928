/** Who pays a premium, and which family tier a household is in. */

export interface Person {
  readonly age: number;
  readonly usesTobacco?: boolean | undefined;
  /** Matters for family tiers, and for which people under 21 pay. */
  readonly relationship?: 'self' | 'spouse' | 'dependent' | undefined;
}

/** The people who enroll in a plan together, as insurers rate them. Build it once to price many plans. */
export interface Household {
  readonly size: number;
  /** The people whose rates add up to a premium by age. */
  readonly payers: readonly Person[];
  readonly tier: FamilyTier;
  /** How many adults no tier has room for. Where plans are priced by tier, each has a single policy. */
  readonly singles: number;
  readonly oldestAge: number;
  /** Whether everyone is under 21. An employee's family never is: the employee is an adult at any age. */
  readonly hasOnlyChildren: boolean;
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

export function toHousehold(people: readonly Person[], market = 'individual'): Household {
  const oldestFirst = people.toSorted((a, b) => b.age - a.age);
  const oldestAge = oldestFirst[0]?.age ?? 0;
  const isGroup = market === 'small-group';
  const hasOnlyChildren = oldestAge < adultAge && !isGroup;
  const heads = findHeads(oldestFirst);
  // A young employee, couple or parent is not among the three children who pay. The oldest of siblings is.
  const isFamily = people.some(isSelf) && people.some(({ relationship }) => relationship === 'dependent');
  const areHeadsAdults = isGroup || isFamily || people.some(({ relationship }) => relationship === 'spouse');
  const isChild = (person: Person) => person.age < adultAge && !(areHeadsAdults && heads.includes(person));
  const children = oldestFirst.filter(isChild).slice(0, maxPayingChildren);
  const payers = [...oldestFirst.filter((each) => !isChild(each)), ...children];

  const singles = oldestFirst.filter((each) => each.age >= independentAge && !heads.includes(each)).length;
  const dependents = payers.length - heads.length - singles;
  const tier =
    familyTiers[(heads.length - 1) * tiersPerAdultCount + Math.min(dependents, tiersPerAdultCount - 1)];
  return { size: people.length, payers, tier: tier ?? 'adult', singles, oldestAge, hasOnlyChildren };
}

/** The tax credit is calculated from premiums without tobacco surcharges (26 CFR 1.36B-3(e)). */
export const toTobaccoFreeHousehold = (people: readonly Person[]): Household =>
  toHousehold(people.map(({ age, relationship }) => ({ age, relationship })));

const isSelf = ({ relationship }: Person): boolean => relationship === 'self';

/**
 * Returns the subscriber, and the spouse if there is one. Where relationships are not stated, the two oldest adults are a
 * couple. Among children or dependents alone, the oldest is the subscriber.
 */
function findHeads(oldestFirst: readonly Person[]): Person[] {
  const stated = oldestFirst.filter((each) => isSelf(each) || each.relationship === 'spouse');
  const adults = oldestFirst.filter(({ age, relationship }) => relationship === undefined && age >= adultAge);
  const heads = [...stated, ...adults].slice(0, 2);
  if (heads.length > 0) return heads;
  const young = oldestFirst.filter(({ age }) => age < independentAge);
  return (young.length > 0 ? young : oldestFirst).slice(0, 1);
}
