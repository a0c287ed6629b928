/** Finds the county of an address. It trusts the caller's county first, then the Census Bureau, then GeoNames. */
import { type County, listNearStates, toCounties } from '../../src/plan/places/counties.ts';
import type { ZipCodes } from './zip-codes.ts';

/** Where a household lives, as far as a county and a ZIP code tell. */
export type Location =
  | (County & {
      readonly kind: 'found';
      /** Whether this is only the main county of the ZIP code, which may reach into others. */
      readonly isAssumed: boolean;
      /** If nothing confirms that the ZIP code is in the caller's county: the names of those that GeoNames has. */
      readonly otherCounties?: readonly string[];
    })
  | { readonly kind: 'ambiguous'; readonly detail: string; readonly counties: readonly County[] }
  | { readonly kind: 'refused'; readonly property: 'county' | 'zipCode'; readonly detail: string };

export interface Address {
  readonly county?: string | undefined;
  readonly zipCode?: string | undefined;
}

/** Of a state's declared lists of ZIP codes, those of this many newest years count. It bounds what one quote loads. */
export const maxZipCodeYears = 3;

/** What is known about ZIP codes. */
export interface Atlas {
  /** Returns the table of GeoNames, with at least the ZIP codes, or the keys of cities, that begin like this. */
  zipCodes(start: string): Promise<ZipCodes>;
  /** Returns the Census Bureau's counties of a ZIP code, if they were loaded with the plans of this state. */
  countiesOf(state: string, zipCode: string): Promise<readonly string[]>;
}

/** FIPS codes from here on are those of the territories, which GeoNames lacks. */
const firstOfTerritories = '60';

/** Messages never repeat the ZIP code. */
export async function locate({ county, zipCode }: Address, atlas: Atlas): Promise<Location> {
  const named = county === undefined ? [] : toCounties(county);
  if (county !== undefined && named.length === 0)
    return refuse('county', 'No county has this FIPS code. GET /v1/places finds counties by name.');
  if (zipCode === undefined)
    return county === undefined
      ? refuse('zipCode', 'Add a ZIP code or a county.')
      : choose(named, 'FIPS code');

  const main = (await atlas.zipCodes(zipCode)).findCity(zipCode)?.counties ?? [];
  const listed = await findCensusCounties(atlas, zipCode, named);
  if (county === undefined) {
    if (listed.length > 0) return choose(listed, 'ZIP code');
    if (main.length > 0) return choose(main, 'ZIP code', true);
    return refuse('zipCode', 'This ZIP code is unknown. Check it, or add the county.');
  }

  const confirmed = named.filter((each) => listed.includes(each));
  const found = choose(confirmed.length > 0 ? confirmed : named, 'FIPS code');
  if (found.kind !== 'found' || confirmed.length > 0 || named.some((each) => main.includes(each)))
    return found;
  if (listed.length > 0)
    return refuse(
      'zipCode',
      `This ZIP code is in ${listNames(listed)}, not in ${found.name}. Correct one of the two.`,
    );
  const isUnknowable = main.length === 0 && found.county >= firstOfTerritories;
  return isUnknowable ? found : { ...found, otherCounties: main.map(({ name }) => name) };
}

/**
 * Returns all counties of a ZIP code that the Census Bureau lists. The lists are loaded by state, and 137 ZIP codes cross a
 * state line, so it looks in the neighboring states, too.
 *
 * @param named counties in which the ZIP code may be, too
 */
export async function findCensusCounties(
  atlas: Atlas,
  zipCode: string,
  named: readonly County[] = [],
): Promise<County[]> {
  const near = (await atlas.zipCodes(zipCode)).findNear(zipCode);
  const states = new Set([
    ...near.flatMap(({ state }) => listNearStates(state)),
    ...named.map(({ state }) => state),
  ]);
  const codes: string[] = [];
  for (const state of states) codes.push(...(await atlas.countiesOf(state, zipCode)));
  return [...new Set(codes.flatMap(toCounties))];
}

function choose(counties: readonly County[], given: string, isAssumed = false): Location {
  const [only, ...others] = counties;
  if (only !== undefined && others.length === 0) return { kind: 'found', ...only, isAssumed };
  const detail = `This ${given} could be in ${listNames(counties)}. Send the county where the household lives.`;
  return { kind: 'ambiguous', detail, counties };
}

const listNames = (counties: readonly County[]): string =>
  counties.map(({ county, name }) => `${name} (${county})`).join(' or ');

function refuse(property: 'county' | 'zipCode', detail: string): Location {
  return { kind: 'refused', property, detail };
}
