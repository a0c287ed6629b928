import { areNear, type County, toCounties } from './counties.ts';
import { loadZipCodes, type ZipCodes } from './zip-codes.ts';

/** Where a household lives, as far as a county and a ZIP code tell. */
export type Location =
  | (County & {
      readonly kind: 'found';
      /** Whether this is only the main county of the ZIP code, which may reach into others. */
      readonly isAssumed: boolean;
    })
  | { readonly kind: 'ambiguous'; readonly detail: string; readonly counties: readonly County[] }
  | { readonly kind: 'refused'; readonly property: 'county' | 'zipCode'; readonly detail: string };

export interface Address {
  readonly county?: string | undefined;
  readonly zipCode?: string | undefined;
}

/**
 * Finds the county of an address. Messages never repeat the ZIP code.
 *
 * @param censusCounties all counties of the ZIP code, if the organization has the Census Bureau's list
 */
export async function locate(
  { county, zipCode }: Address,
  censusCounties: readonly string[] = [],
): Promise<Location> {
  const listed = [...new Set(censusCounties.flatMap(toCounties))];
  if (county === undefined) {
    if (zipCode === undefined) return refuse('zipCode', 'Add a ZIP code or a county.');
    if (listed.length > 0) return choose(listed, 'ZIP code', false);
    const city = (await loadZipCodes()).findCity(zipCode);
    return city === undefined ? unknownZipCode : choose(city.counties, 'ZIP code', true);
  }
  const named = toCounties(county);
  if (named.length === 0) {
    return refuse('county', 'No county has this FIPS code. GET /v1/places finds counties by name.');
  }
  const found = choose(named, 'FIPS code', false);
  if (zipCode === undefined || found.kind !== 'found') return found;
  if (listed.some((each) => each.county === found.county)) return found;
  return checkZipCode(await loadZipCodes(), zipCode, found, listed) ?? found;
}

/** Returns a refusal if the ZIP code is certainly not in the county. */
function checkZipCode(
  zipCodes: ZipCodes,
  zipCode: string,
  { county, name }: County,
  listed: readonly County[],
): Location | undefined {
  const main = zipCodes.findCity(zipCode)?.counties ?? [];
  const known = listed.length > 0 ? listed : main;
  if (known.length === 0) return mayBeNew(zipCodes, zipCode, county) ? undefined : unknownZipCode;
  const isPossible = main.some((each) =>
    listed.length > 0 ? each.county === county : areNear(each.county, county),
  );
  if (isPossible) return undefined;
  return refuse(
    'zipCode',
    `This ZIP code is in ${listNames(known)}, not in ${name}. Correct one of the two.`,
  );
}

/** The table lacks the territories and the newest ZIP codes, which begin with the same three digits as those nearby. */
function mayBeNew(zipCodes: ZipCodes, zipCode: string, county: string): boolean {
  if (zipCodes.countIn(county) === 0) return true;
  const first = Number(zipCode.slice(0, 3)) * 100;
  const similar = Array.from({ length: 100 }, (_, index) => zipCodes.findCity(String(first + index)));
  return similar.some((city) => city?.counties.some((each) => each.county === county));
}

function choose(counties: readonly County[], given: string, isAssumed: boolean): Location {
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

const unknownZipCode = refuse('zipCode', 'This ZIP code is unknown. Check it, or send only the county.');
