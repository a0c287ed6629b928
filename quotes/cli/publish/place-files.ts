/** Writes the table of ZIP codes and cities in parts, so that a shopper downloads only a hundredth of it. */
import { readZipCodeTable } from '../../places/load-zip-codes.ts';
import { maxZipCodeYears } from '../../places/locate.ts';
import { listZipCodes } from '../../places/zip-codes.ts';
import {
  type Contents,
  type FileName,
  type MarketEntry,
  type PlacesPart,
  toPlacesPart,
} from '../../published/format.ts';
import type { DataFiles } from './data-files.ts';

interface Part {
  readonly cities: string[];
  readonly declared: Record<string, Record<string, readonly string[]>>;
}

/** @param markets sorted by state, and then with the newest year first */
export async function writePlaces(
  files: DataFiles,
  markets: readonly MarketEntry[],
): Promise<Contents['places']> {
  const { cities, countySizes } = await readZipCodeTable();
  const parts = new Map<string, Part>();
  const open = (name: string): Part => {
    const part = parts.get(name) ?? { cities: [], declared: {} };
    parts.set(name, part);
    return part;
  };
  for (const city of cities) {
    for (const name of new Set([city, ...listZipCodes(city)].map(toPlacesPart))) open(name).cities.push(city);
  }
  for (const [state, years] of Map.groupBy(markets, (market) => market.state)) {
    for (const name of years
      .flatMap(({ zipCodes }) => zipCodes ?? [])
      .slice(0, maxZipCodeYears)
      .reverse()) {
      for (const { zipCode, counties } of await files.read(name)) {
        const { declared } = open(toPlacesPart(zipCode));
        declared[state] ??= {};
        declared[state][zipCode] = counties;
      }
    }
  }
  const names: Record<string, FileName<PlacesPart>> = {};
  for (const [name, part] of parts) {
    // Parts whose names begin with a digit serve ZIP code lookups. They need no county sizes, because only a search by
    // name ranks counties by size.
    names[name] = await files.write<PlacesPart>({
      ...part,
      countySizes: /^\d/.test(name) ? {} : countySizes,
    });
  }
  return names;
}
