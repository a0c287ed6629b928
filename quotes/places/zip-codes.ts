/** The city and main county of each ZIP code. The data is from GeoNames (geonames.org), licensed under CC BY 4.0. */
import { type County, toCounties } from '../../src/plan/places/counties.ts';

/** The part of a city that lies in one county. */
export interface City {
  readonly name: string;
  /** The name, as `toKey` spells it. */
  readonly key: string;
  /** One county, except where the data names a planning region or a divided county. */
  readonly counties: readonly County[];
  /** How many ZIP codes it has: a measure of its size. */
  readonly size: number;
}

/** The table, or a part of it, as plain data. */
export interface ZipCodeTable {
  /** For each city, separated by tabs: its key, its name, its county, and its ZIP codes, separated by spaces. */
  readonly cities: readonly string[];
  /** How many ZIP codes have each main county. */
  readonly countySizes: Readonly<Record<string, number>>;
}

export const listZipCodes = (city: string): string[] => city.slice(city.lastIndexOf('\t') + 1).split(' ');

/** 41,000 ZIP codes in about 1.5 MB: one text with a line for each city, and the position of each ZIP code's line. */
export class ZipCodes {
  readonly #lines: string;
  readonly #positions = new Uint32Array(100_000);
  readonly #countySizes: ZipCodeTable['countySizes'];

  constructor({ cities, countySizes }: ZipCodeTable) {
    this.#lines = `\n${cities.join('\n')}\n`;
    this.#countySizes = countySizes;
    let position = 1;
    for (const city of cities) {
      for (const zipCode of listZipCodes(city)) this.#positions[Number(zipCode)] = position;
      position += city.length + 1;
    }
  }

  /** Returns undefined for an unknown ZIP code, a military one, or one of a territory. */
  findCity(zipCode: string): City | undefined {
    const position = this.#positions[Number(zipCode)];
    return position ? this.#readCity(position) : undefined;
  }

  /** Returns the main county of a ZIP code or, for one that is newer than the table, of another with its first digits. */
  findNear(zipCode: string): readonly County[] {
    const first = Number(zipCode.slice(0, 3)) * 100;
    const position =
      this.#positions[Number(zipCode)] || this.#positions.subarray(first, first + 100).find(Boolean);
    return position ? this.#readCity(position).counties : [];
  }

  /** Returns the cities whose key begins with a text, or is that text. */
  *findCities(key: string, onlyWhole = false): Generator<City> {
    const wanted = `\n${key}${onlyWhole ? '\t' : ''}`;
    for (let at = this.#lines.indexOf(wanted); at >= 0; at = this.#lines.indexOf(wanted, at + 1)) {
      yield this.#readCity(at + 1);
    }
  }

  /** Returns the first ZIP code of a city's part in a county. */
  findFirst(name: string, county: string): string | undefined {
    const wanted = `\t${name}\t${county}\t`;
    const at = this.#lines.indexOf(wanted);
    return at < 0 ? undefined : this.#lines.slice(at + wanted.length, at + wanted.length + 5);
  }

  /** Returns how many ZIP codes have this main county. */
  countIn(county: string): number {
    return this.#countySizes[county] ?? 0;
  }

  #readCity(position: number): City {
    const line = this.#lines.slice(position, this.#lines.indexOf('\n', position));
    const [key = '', name = '', county = '', zipCodes = ''] = line.split('\t');
    // Five digits and a space each. Splitting those of a large city took 3% of a quote.
    return { key, name, counties: toCounties(county), size: Math.ceil(zipCodes.length / 6) };
  }
}
