/** Finds counties by what people type: a ZIP code, a city, a county's name or its FIPS code. */

import { type County, counties, toCounties } from '../../src/plan/places/counties.ts';
import { toKey, toWords } from '../../src/plan/places/spelling.ts';
import { states } from '../../src/plan/states.ts';
import { type Atlas, findCensusCounties } from './locate.ts';
import type { ZipCodes } from './zip-codes.ts';

/** A county that a search for a place has found. */
export interface Place extends County {
  /** The city that matched, or that of the ZIP code. */
  readonly city?: string;
  readonly zipCode?: string;
}

interface Match {
  readonly place: Place;
  /** Whether the whole name was typed, not only its beginning. */
  readonly isWhole: boolean;
  /** The number of ZIP codes of what matched. People who type "Houston" mostly mean the largest one. */
  readonly size: number;
}

/** Returns the ZIP code in a text such as `77004-1234`, `3101` or `Houston, TX 77004`. */
function readZipCode(text: string): string | undefined {
  const [, digits] = /(?<!\d)(\d{3,5}|\d{8,9})(?:[- ]\d{0,4})?$/.exec(dropCountry(text).join(' ')) ?? [];
  if (digits === undefined) return undefined;
  // Spreadsheets drop leading zeros.
  return (digits.length > 5 ? digits.slice(0, -4) : digits).padStart(5, '0');
}

function dropCountry(text: string): string[] {
  const words = toWords(text);
  return words.length > 1 && ['us', 'usa'].includes(words.at(-1) ?? '') ? words.slice(0, -1) : words;
}

/** Returns each county that a text may mean once, the most likely first. */
export async function matchPlaces(atlas: Atlas, text: string): Promise<Place[]> {
  const zipCode = readZipCode(text);
  const words = dropCountry(text);
  const zipCodes = await atlas.zipCodes(zipCode ?? toKey(words));
  const places =
    zipCode === undefined
      ? matchNames(zipCodes, words)
      : [
          ...matchZipCode(zipCodes, zipCode, await findCensusCounties(atlas, zipCode)),
          ...matchFipsCode(words),
        ];
  const unique = new Map<string, Place>();
  for (const place of places) if (!unique.has(place.county)) unique.set(place.county, place);
  return [...unique.values()];
}

function matchZipCode(zipCodes: ZipCodes, zipCode: string, censusCounties: readonly County[]): Place[] {
  const city = zipCodes.findCity(zipCode);
  const main = city?.counties ?? [];
  const listed = censusCounties.length > 0 ? censusCounties : main;
  return listed
    .toSorted((a, b) => Number(main.includes(b)) - Number(main.includes(a)))
    .map((county) => ({ ...county, ...(city && { city: city.name }), zipCode }));
}

function matchFipsCode(words: readonly string[]): Place[] {
  const code = words.join(' ');
  return /^\d{4,5}$/.test(code) ? toCounties(code.padStart(5, '0')) : [];
}

/** "Northern Mariana Islands" and "District of Columbia". */
const maxStateWords = 3;

function matchNames(zipCodes: ZipCodes, words: readonly string[]): Place[] {
  const matches = matchName(zipCodes, toKey(words));
  // Any ending may be a state or part of the name: "Port Washington" is in New York.
  for (let count = 1; count <= maxStateWords && count < words.length; count += 1) {
    const wanted = findStates(words.slice(-count).join(''));
    if (wanted.length === 0) continue;
    const named = matchName(zipCodes, toKey(words.slice(0, -count)));
    matches.push(...named.filter(({ place }) => wanted.includes(place.state)));
  }
  return matches
    .toSorted((a, b) => Number(b.isWhole) - Number(a.isWhole) || b.size - a.size)
    .map(({ place }) => place);
}

/** Returns the state with this code, or else those whose name begins with the text. */
function findStates(text: string): string[] {
  const code = text.toUpperCase();
  if (Object.hasOwn(states, code)) return [code];
  return Object.entries(states)
    .filter(([, name]) => toWords(name).join('').startsWith(text))
    .map(([each]) => each);
}

/** What people may add to the name of a county or its equivalent. */
const kinds = ['', 'county', 'co', 'parish', 'borough', 'censusarea', 'municipio'];

let countyKeys: readonly { readonly county: County; readonly keys: readonly string[] }[] | undefined;

function listKeys({ name }: County): string[] {
  const full = name.slice(0, -', XX'.length);
  const short = toKey(toWords(full.replace(/ (?:County|Parish|city)$/, '')));
  if (full.endsWith(' city')) return [short, `${short}city`, `cityof${short}`];
  return kinds.map((kind) => `${short}${kind}`);
}

function matchName(zipCodes: ZipCodes, key: string, onlyWhole = false): Match[] {
  if (key === '') return [];
  const matches: Match[] = [];
  for (const city of zipCodes.findCities(key, onlyWhole)) {
    for (const county of city.counties) {
      matches.push({ place: { ...county, city: city.name }, isWhole: city.key === key, size: city.size });
    }
  }
  countyKeys ??= [...counties.values()].map((county) => ({ county, keys: listKeys(county) }));
  for (const { county, keys } of countyKeys) {
    if (!keys.some((each) => (onlyWhole ? each === key : each.startsWith(key)))) continue;
    matches.push({ place: county, isWhole: keys.includes(key), size: zipCodes.countIn(county.county) });
  }
  return matches;
}

/** Here, and in Los Angeles County, rating areas follow ZIP codes, so a list by county alone may be empty. */
const isRatedByZipCode = ({ state, county }: County) =>
  state === 'AK' || state === 'MA' || county === '06037';

/** Returns the counties for a whole name or a code, the largest first, with the number of ZIP codes of what matched. */
export function matchWholePlace(zipCodes: ZipCodes, typed: readonly string[]): (Place & { size: number })[] {
  const words = toWords(typed.join(' '));
  const key = toKey(words);
  if (/^\d{5}$/.test(typed.join(' ')))
    return [...matchZipCode(zipCodes, key, []), ...matchFipsCode(words)].map((place) => ({
      ...place,
      size: 1,
    }));
  const matches = matchName(zipCodes, key, true).sort((a, b) => b.size - a.size);
  return matches.map(({ place, size }) => {
    const city = matches.find((each) => each.place.county === place.county && each.place.city)?.place.city;
    const zipCode = city && isRatedByZipCode(place) && zipCodes.findFirst(city, place.county);
    return { ...place, size, ...(zipCode && { zipCode }) };
  });
}
