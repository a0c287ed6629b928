import type { QuotePerson, QuoteRequest } from '../../../src/plan/types.ts';
import { isCreditEligible } from '../subsidy/applicants.ts';
import { medicareAge } from '../subsidy/programs.ts';

/**
 * Returns the request of the same household a year earlier. Everyone is a year younger, nobody is pregnant, and a child of
 * 0 is not born yet, so `people` may be empty. A benchmark, a credit, a monthly income and a job's offer hold only for
 * the quoted year.
 */
export function toYearEarlier(request: QuoteRequest): QuoteRequest {
  const { benchmark, credit, currentPlan, previousIncome, monthlyIncome, jobOffer, ...kept } = request;
  const { planYear, effectiveDate, householdSize } = request;
  const people = request.people
    .filter(({ age }) => age > 0)
    .map((person) => withEarlierEligibility(toYounger(person)));
  const newborns = request.people.length - people.length;
  return {
    ...kept,
    people,
    ...(planYear !== undefined && { planYear: planYear - 1 }),
    ...(effectiveDate !== undefined && { effectiveDate: toDayYearEarlier(effectiveDate) }),
    ...(householdSize !== undefined && { householdSize: householdSize - newborns }),
    ...(previousIncome !== undefined && { income: previousIncome }),
    // They have bought their plan, so they had whatever exemption it needed.
    hasCatastrophicExemption: true,
  };
}

function toYounger({ age, program, isPregnant, ...person }: QuotePerson): QuotePerson {
  const isNewToMedicare = program === 'medicare' && age === medicareAge;
  return { ...person, age: age - 1, ...(program !== undefined && !isNewToMedicare && { program }) };
}

function withEarlierEligibility({ wasCreditEligible: was, ...person }: QuotePerson): QuotePerson {
  if (was === undefined || was === isCreditEligible(person)) return person;
  // They were on the plan, so no public program covered them.
  return { program: 'none', ...person, isCreditEligible: was };
}

const toDayYearEarlier = (day: string): string =>
  `${Number(day.slice(0, 4)) - 1}${day.slice(4).replace('-02-29', '-02-28')}`;
