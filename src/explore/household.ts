import { toWords } from '../plan/benefits.ts';
import { toHousehold } from '../plan/household.ts';
import { fromCents } from '../plan/money.ts';
import { lowestPremium, toRates } from '../plan/premium.ts';
import type { Plan } from '../plan/types.ts';
import { baseUrl, useLoaded } from './api.ts';

/** The age for which the page shows prices until somebody enters one. */
const defaultAge = 40;

export const readAges = (query: URLSearchParams): number[] => {
  const ages = query.getAll('age').map(Number);
  return ages.length === 0 ? [defaultAge] : ages;
};

interface Household {
  readonly county?: string;
  readonly age?: number[];
  readonly zipCode?: string;
}

/** Returns who looks for a plan and where, as parameters of a list; none without a county. */
export function readHousehold(query: URLSearchParams): Household {
  const [county, zipCode] = [query.get('county'), query.get('zipCode')];
  return county === null ? {} : { county, age: readAges(query), ...(zipCode !== null && { zipCode }) };
}

/** Returns what a new search keeps: who looks for a plan, and where. */
export const keepHousehold = (query: URLSearchParams): URLSearchParams =>
  new URLSearchParams([...query].filter(([name]) => ['county', 'zipCode', 'age'].includes(name)));

/** Returns the lowest price of a plan for one person, wherever it is sold. */
export function findCheapest({ premiums }: Plan, age: number): number | undefined {
  const cents = lowestPremium(toRates(premiums), toHousehold([{ age }]));
  return cents === undefined ? undefined : fromCents(cents);
}

type Counties = Readonly<Record<string, string>>;
let counties: Promise<Counties> | undefined;

/** Loads the names of all counties, such as `Harris County, TX`, by their codes. */
export function loadCounties(): Promise<Counties> {
  counties ??= fetch(`${baseUrl}/explore/counties.json`).then((response) => response.json());
  // A later attempt may succeed.
  counties.catch(() => {
    counties = undefined;
  });
  return counties;
}

/** Returns the counties whose name has a text, those that begin with it first. */
export function findCounties(
  names: Counties,
  text: string,
): readonly (readonly [code: string, name: string])[] {
  // Without spaces, `o brien` and `de kalb` find O'Brien and DeKalb.
  const plain = (name: string) => toWords(name).join('');
  const wanted = plain(text);
  const found = Object.entries(names).filter(([, name]) => plain(name).includes(wanted));
  const exact = found.filter(([, name]) => plain(name) === wanted);
  const begins = ([, name]: readonly [string, string]) => Number(plain(name).startsWith(wanted));
  return exact.length > 0 ? exact : found.toSorted((a, b) => begins(b) - begins(a));
}

/** Says for whom and where prices are. */
export function useHousehold(query: URLSearchParams): { readonly people: string; readonly place: string } {
  const code = query.get('county') ?? '';
  const names = useLoaded(async () => (code === '' ? {} : await loadCounties()), code);
  const ages = readAges(query);
  return {
    people: `${ages.length === 1 ? 'age' : 'ages'} ${ages.join(', ')}`,
    place: code === '' ? '' : (names.value?.[code] ?? (names.isOld ? '' : `county ${code}`)),
  };
}
