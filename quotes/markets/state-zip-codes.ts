import { readZipCodeLists } from '../../src/store/markets.ts';
import { maxZipCodeYears } from '../places/locate.ts';
import type { Entry, Source } from './entry.ts';

/**
 * A cache entry with the counties of a state's ZIP codes. The lists are stored by plan year, but a quote needs its
 * county before its year is known. So the lists of several years are merged.
 */
export class StateZipCodes implements Entry {
  readonly #org: string;
  readonly #state: string;
  counties: ReadonlyMap<string, readonly string[]> = new Map();
  bytes = 0;
  readonly places = [];

  constructor(org: string, state: string) {
    this.#org = org;
    this.#state = state;
  }

  async load({ store }: Source): Promise<void> {
    const lists = await readZipCodeLists(store, this.#org, this.#state, maxZipCodeYears);
    this.counties = new Map(lists.flat().map(({ zipCode, counties }) => [zipCode, counties]));
    this.bytes = [...this.counties.values()].reduce((sum, { length }) => sum + 120 + 32 * length, 0);
  }

  /** Does nothing, because ZIP codes do not depend on the stored plans. */
  apply(): void {}
}
