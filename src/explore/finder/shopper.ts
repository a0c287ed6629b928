/** Who shops for a plan. The place and the ages are in the address; all else is private (`location.ts`). */
import { careYears } from '../../plan/care-years.ts';
import { toMoney } from '../../plan/cost-sharing.ts';
import type { Care, CareYearName } from '../../plan/types.ts';
import { readAges } from '../household.ts';
import { navigate, type Query, readPrivate, toHref } from '../location.ts';

export interface Person {
  readonly age: number;
  readonly usesTobacco: boolean;
  readonly isTribalMember: boolean;
  /** Whether they say that they do not qualify for the public program that the quote has guessed. */
  readonly hasNoProgram: boolean;
  /** A named year, or their own list. */
  readonly care: CareYearName | readonly Care[];
}

export interface Shopper {
  readonly people: readonly Person[];
  readonly income: number | undefined;
  /** In the year of their current plan, if it was another. */
  readonly previousIncome: number | undefined;
  readonly householdSize: number | undefined;
  /** The codes of the services whose cost sharing each plan shows. */
  readonly services: readonly string[];
}

export const defaultCare = 'medium';
const defaultServices = ['primary-care', 'specialist', 'generic-drugs'];
const flags = ['usesTobacco', 'isTribalMember', 'hasNoProgram'] as const;

export const hasPlace = (query: URLSearchParams): boolean => query.has('county') || query.has('zipCode');

export const isCareYear = (name: string): name is CareYearName => Object.hasOwn(careYears, name);

export const toNumber = (text: string | null): number | undefined => (text ? Number(text) : undefined);

export const incomePattern =
  ' *\\$? *([0-9]{1,2}(,[0-9]{3}){2}|[0-9]{1,3},[0-9]{3}|[0-9]{1,8})(\\.[0-9]{2})? *';

/** Reads what matches `incomePattern`. */
export const toIncome = (text: string): number | undefined => toNumber(text.replaceAll(/[$,\s]/g, ''));

const split = (list: string): string[] => list.split(',').filter(Boolean);

export function readShopper(query: URLSearchParams): Shopper {
  const own = readPrivate();
  const services = own.get('services') ?? query.get('service');
  return {
    people: readAges(query).map((age, index) => ({
      age,
      usesTobacco: own.has('usesTobacco', `${index}`),
      isTribalMember: own.has('isTribalMember', `${index}`),
      hasNoProgram: own.has('hasNoProgram', `${index}`),
      care: parseCare(own.getAll('care')[index] ?? defaultCare),
    })),
    income: toNumber(own.get('income')),
    previousIncome: toNumber(own.get('previousIncome')),
    householdSize: toNumber(own.get('householdSize')),
    services: services === null ? defaultServices : split(services),
  };
}

/** Shows the page for another shopper, from its first plans on. */
export function changeShopper(
  { people, income, previousIncome, householdSize, services }: Shopper,
  changes: Query = {},
): void {
  const own = new URLSearchParams({ services: services.join() });
  if (income !== undefined) own.set('income', `${income}`);
  if (income !== undefined && previousIncome !== undefined) own.set('previousIncome', `${previousIncome}`);
  if (householdSize !== undefined) own.set('householdSize', `${householdSize}`);
  for (const [index, person] of people.entries()) {
    own.append('care', writeCare(person.care));
    for (const flag of flags) if (person[flag]) own.append(flag, `${index}`);
  }
  const age = people.map((person) => `${person.age}`);
  navigate(toHref({ ...changes, age, page: '', service: '' }), 'pushState', own);
}

export function describeShopper({ people, income, householdSize }: Shopper, place: string | null): string {
  const ages = people.map(({ age, usesTobacco }) => (usesTobacco ? `${age} (tobacco)` : age));
  const parts = [
    place,
    `${ages.length === 1 ? 'Age' : 'Ages'} ${ages.join(', ')}`,
    householdSize && `Household of ${householdSize}`,
    income !== undefined && `Income ${toMoney(income)}`,
  ];
  return parts.filter(Boolean).join(' · ');
}

function writeCare(care: Person['care']): string {
  if (typeof care === 'string') return care;
  return care.map(({ service, count, price, days }) => [service, count, price, days].join('_')).join();
}

function parseCare(text: string): Person['care'] {
  if (isCareYear(text)) return text;
  return split(text).map((entry) => {
    const [service = '', count, price, days] = entry.split('_');
    return {
      service,
      count: Number(count || 1),
      days: Number(days || 1),
      ...(price && { price: Number(price) }),
    };
  });
}
