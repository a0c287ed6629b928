import type { QuoteRequest } from '../../../src/plan/types.ts';
import { hasDefaultPrice } from '../care/care-years.ts';
import { maxDrugs } from '../drugs/catalog.ts';
import { needsCoverage } from '../subsidy/applicants.ts';

/** Bounds the work of a quote, together with the number of plans in a county. */
const maxCareEntries = 100;

/** Returns what is wrong with a request that fits its schema. No message repeats a value, which may be private. */
export function findQuoteFaults(request: QuoteRequest): { pointer: string; detail: string }[] {
  const { people, householdSize, income, benchmark, credit, planYear, effectiveDate } = request;
  const faults: { pointer: string; detail: string }[] = [];
  const add = (pointer: string, detail: string) => faults.push({ pointer, detail });
  if (householdSize !== undefined && householdSize < people.length) {
    add('/householdSize', 'must be at least the number of people; quote separate tax households separately');
  }
  if (!people.some(needsCoverage)) add('/people', 'must have at least one person who needs coverage');
  if (benchmark !== undefined && income === undefined) add('/income', 'is required together with benchmark');
  if (request.monthlyIncome !== undefined && income === undefined)
    add('/income', "is required together with monthlyIncome, because the credit follows the whole year's");
  if (request.jobOffer !== undefined) {
    const { employee, employeePremium = 0, familyPremium = Infinity } = request.jobOffer;
    if (employee >= people.length) add('/jobOffer/employee', 'must be a position in people, counted from 0');
    if (familyPremium < employeePremium)
      add(
        '/jobOffer/familyPremium',
        'must be at least employeePremium; send the price for everyone, including the employee',
      );
    if (credit !== undefined && income === undefined)
      add('/income', 'is required to check jobOffer before a credit is applied');
  }
  if (request.previousIncome !== undefined) {
    if (income === undefined) add('/income', 'is required together with previousIncome');
    if (request.currentPlan === undefined) add('/currentPlan', 'is required together with previousIncome');
  }
  if (benchmark !== undefined && credit !== undefined)
    add('/credit', 'cannot be combined with benchmark; send only one');
  if ((benchmark ?? credit) !== undefined && request.include?.includes('byIncome'))
    add('/include', 'cannot have byIncome together with benchmark or credit, which hold for only one income');
  if (planYear !== undefined && effectiveDate !== undefined && !effectiveDate.startsWith(`${planYear}-`)) {
    add('/effectiveDate', 'must be in planYear');
  }
  for (const role of ['self', 'spouse']) {
    if (people.filter(({ relationship }) => relationship === role).length > 1) {
      add('/people', `must have at most one person whose relationship is "${role}"`);
    }
  }
  for (const [index, person] of people.entries()) {
    if (!person.hasOtherPlan) continue;
    if (needsCoverage(person)) add(`/people/${index}/hasOtherPlan`, 'requires needsCoverage to be false');
    else if (benchmark !== undefined)
      add(`/people/${index}/hasOtherPlan`, 'cannot be combined with benchmark; send the credit instead');
  }
  if (people.flatMap(({ care = [] }) => care).length > maxCareEntries) {
    add('/people', `must have at most ${maxCareEntries} entries of care in all`);
  }
  if (people.flatMap(({ drugs = [] }) => drugs).length > maxDrugs)
    add('/people', `must have at most ${maxDrugs} drugs in all`);
  for (const [index, { care = [] }] of people.entries()) {
    for (const [entry, { service, price }] of care.entries()) {
      if (price !== undefined || hasDefaultPrice(service)) continue;
      add(`/people/${index}/care/${entry}/price`, 'is required, because this service has no default price');
    }
  }
  return faults;
}
