/** Which public program probably covers a person, who then gets no tax credit. */

import { toCents } from '../../../src/plan/money.ts';
import { adultAge } from '../../../src/plan/rating/household.ts';
import type { Program, QuotePerson } from '../../../src/plan/types.ts';
import { type Basis, findPovertyLine, isAtMost, type Means } from './contribution.ts';

export const medicareAge = 65;
/** CHIP and pediatric dental benefits end at this age. */
export const pediatricAgeLimit = 19;

/** Where each of a state's Medicaid limits by age ends. */
const ageLimits = [1, 6, pediatricAgeLimit, 21, medicareAge];

/** Where no relationship is stated, someone this much older may be a parent. */
export const minParentYears = 15;

/** Whether a low income alone qualifies an adult of any age for the state's Medicaid. */
export const coversAdults = ({ law, state }: Pick<Basis, 'law' | 'state'>): boolean =>
  law.states.medicaid[state]?.[ageLimits.indexOf(medicareAge)] !== undefined;

/**
 * Guesses from age, income, pregnancy and dependent children alone.
 *
 * @param day the first day of coverage, as yyyy-MM-dd
 */
export function guessProgram(person: QuotePerson, basis: Basis, day: string): Program {
  const { age, isPregnant } = person;
  if (age >= medicareAge) return 'medicare';
  const { law, state, householdSize } = basis;
  const income = findMedicaidIncome(basis);
  const limits = law.states.medicaid[state];
  // She counts as two. Whether she does for the others, too, is up to each state (42 CFR 435.603(b)).
  const size = householdSize + (isPregnant ? 1 : 0);
  const means = { income, povertyLine: findPovertyLine(law.medicaidPoverty, state, size) };
  if (isAtMost(means, limits?.[ageLimits.findIndex((limit) => age < limit)]))
    return age < pediatricAgeLimit ? 'medicaid-or-chip' : 'medicaid';
  if (isPregnant && isAtMost(means, limits?.at(-1))) return 'medicaid';
  if (isCoveredParent(person, basis, means, size)) return 'medicaid';
  const basicHealth = law.states.basicHealth[state]?.find(({ validTo = day }) => day <= validTo);
  return isAtMost(basis, basicHealth?.limit) ? 'state-program' : 'none';
}

/**
 * Medicaid and CHIP go by the current month, here times twelve (42 CFR 435.603(h)). A year's income that is too low for a
 * credit counts instead if it is lower (435.603(i)).
 */
function findMedicaidIncome({ income, monthlyIncome, povertyLine }: Basis): number {
  if (monthlyIncome === undefined) return income;
  return income < povertyLine ? Math.min(income, 12 * monthlyIncome) : 12 * monthlyIncome;
}

function isCoveredParent(person: QuotePerson, basis: Basis, means: Means, size: number): boolean {
  const { law, state, people } = basis;
  const limit = law.states.parents[state];
  if (limit === undefined) return false;
  const isParent = (adult: QuotePerson) =>
    isHead(adult, people) && people.some((each) => each.age < limit.childAgeLimit && isChildOf(each, adult));
  if (!isParent(person)) return false;
  const amounts = (people.filter(isParent).length > 1 && limit.monthlyForTwo) || limit.monthly;
  const monthly = toCents(amounts?.slice(0, size).at(-1) ?? 0);
  return isAtMost({ ...means, income: means.income - 12 * monthly }, limit.percent);
}

/**
 * Whether someone files the tax return. Where relationships are not stated, the two oldest do, except for someone under 21
 * who may be another's child. It goes by age and relationship, so `person` can be a changed copy of one of `people`.
 */
export function isHead(person: QuotePerson, people: readonly QuotePerson[]): boolean {
  if (person.relationship !== undefined) return person.relationship !== 'dependent';
  const ahead = people.filter(({ age, relationship }) =>
    relationship === undefined ? age > person.age : relationship !== 'dependent',
  );
  return ahead.length < 2 && (person.age >= adultAge || !ahead.some((each) => isChildOf(person, each)));
}

const isChildOf = ({ age, relationship }: QuotePerson, adult: QuotePerson): boolean =>
  relationship === undefined ? adult.age - age >= minParentYears : relationship === 'dependent';
