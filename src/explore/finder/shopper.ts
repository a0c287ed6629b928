/** Who shops for a plan. All but the place and the ages is private (`location.ts`). */
import { careYears } from '../../plan/care-years.ts';
import { toMoney } from '../../plan/cost-sharing.ts';
import type { Care, CareYearName } from '../../plan/types.ts';
import { readAges } from '../household.ts';
import { navigate, type Query, toHref } from '../location.ts';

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
  const services = query.get('services') ?? query.get('service');
  return {
    people: readAges(query).map((age, index) => ({
      age,
      usesTobacco: query.has('usesTobacco', `${index}`),
      isTribalMember: query.has('isTribalMember', `${index}`),
      hasNoProgram: query.has('hasNoProgram', `${index}`),
      care: parseCare(query.getAll('care')[index] ?? defaultCare),
    })),
    income: toNumber(query.get('income')),
    previousIncome: toNumber(query.get('previousIncome')),
    householdSize: toNumber(query.get('householdSize')),
    services: services === null ? defaultServices : split(services),
  };
}

/** Shows the page for another shopper, from its first plans on. */
export function changeShopper(
  { people, income, previousIncome, householdSize, services }: Shopper,
  changes: Query = {},
): void {
  const flagged = (flag: (typeof flags)[number]) =>
    people.flatMap((person, at) => (person[flag] ? `${at}` : []));
  navigate(
    toHref({
      ...changes,
      age: people.map(({ age }) => `${age}`),
      income: `${income ?? ''}`,
      previousIncome: income === undefined ? '' : `${previousIncome ?? ''}`,
      householdSize: `${householdSize ?? ''}`,
      care: people.map(({ care }) => writeCare(care) || ','),
      services: services.join() || ',',
      ...Object.fromEntries(flags.map((flag) => [flag, flagged(flag)])),
      page: '',
      service: '',
    }),
  );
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
