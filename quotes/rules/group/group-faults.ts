/** What is wrong with a group quote's request that fits its schema. No message repeats a value, which may be private. */
import type { GroupEmployee, GroupQuoteRequest, Note, QuotePerson } from '../../../src/plan/types.ts';

export const maxEmployees = 5_000;
/** As in a household's quote. */
const maxPeople = 20;
const maxAge = 120;
const maxIncome = 100_000_000;
const maxAllowance = 100_000;

/** Returns the faults that concern the whole request. */
export function findGroupFaults(request: GroupQuoteRequest): { pointer: string; detail: string }[] {
  const { kind, planYear, effectiveDate, contribution = {} } = request;
  const faults: { pointer: string; detail: string }[] = [];
  const add = (pointer: string, detail: string) => faults.push({ pointer, detail });
  if (planYear !== undefined && effectiveDate !== undefined && !effectiveDate.startsWith(`${planYear}-`)) {
    add('/effectiveDate', 'must be in planYear');
  }
  if (kind === 'ichra') {
    if ((planYear ?? effectiveDate) === undefined) add('/planYear', 'is required without effectiveDate');
    for (const name of ['contribution', 'exchange', 'filter'] as const) {
      if (request[name] !== undefined) add(`/${name}`, 'applies only to small-group plans');
    }
    for (const name of ['county', 'zipCode'] as const) {
      if (request[name] !== undefined) add(`/${name}`, 'belongs in each employee for an ICHRA');
    }
    if (request.allowance === undefined && request.employees.every((each) => each.allowance === undefined))
      add('/allowance', 'is required for an ICHRA');
    return faults;
  }
  if (effectiveDate === undefined)
    add('/effectiveDate', 'is required, because small-group rates change each quarter');
  if (request.allowance !== undefined) add('/allowance', 'applies only to an ICHRA; send contribution');
  for (const [name, { percent, amount }] of Object.entries(contribution)) {
    if ((percent === undefined) === (amount === undefined))
      add(`/contribution/${name}`, 'must have either percent or amount');
  }
  return faults;
}

/** An employee and the dependents who enroll. */
export interface Family {
  readonly employee: QuotePerson;
  /** Includes the employee. */
  readonly people: readonly QuotePerson[];
}

const invalid = (text: string): Note => ({ code: 'invalid-row', text });

/** Returns the family of a row, or why it has none. The employee is `self`, or else the first without a relationship. */
export function toFamily({ people = [] }: GroupEmployee): Family | Note {
  if (people.length > maxPeople) return invalid(`A family can have at most ${maxPeople} people.`);
  if (!people.every(hasAge)) return invalid(`Each person needs an age from 0 to ${maxAge}, in whole years.`);
  for (const role of ['self', 'spouse']) {
    if (people.filter(({ relationship }) => relationship === role).length > 1)
      return invalid(`Only one person can have the relationship "${role}".`);
  }
  const employee =
    people.find(({ relationship }) => relationship === 'self') ??
    people.find(({ relationship }) => relationship === undefined);
  if (employee === undefined) return invalid('Add the employee to people.');
  const self = { ...employee, relationship: 'self' } as const;
  return { employee: self, people: people.with(people.indexOf(employee), self) };
}

function hasAge<Stated extends { readonly age?: number }>(person: Stated): person is Stated & QuotePerson {
  const { age = -1 } = person;
  return Number.isInteger(age) && age >= 0 && age <= maxAge;
}

/** Returns what is wrong with the properties of a row that only an ICHRA uses. */
export function findIchraFault({
  county,
  zipCode,
  income = 0,
  allowance = 0,
}: GroupEmployee): Note | undefined {
  if (zipCode !== undefined && !/^\d{5}$/.test(zipCode)) return invalid('The ZIP code must be five digits.');
  if (county !== undefined && !/^\d{5}$/.test(county))
    return invalid('The county must be a five-digit FIPS code.');
  if (income < 0 || income > maxIncome) return invalid('The income must be from $0 to $100,000,000.');
  if (allowance < 0 || allowance > maxAllowance) return invalid('The allowance must be from $0 to $100,000.');
  return undefined;
}
