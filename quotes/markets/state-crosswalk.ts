import { type MarketName, readDeclaration } from '../../src/store/markets.ts';
import { type Crosswalk, toCrosswalk } from '../rules/renewal/crosswalk.ts';
import type { Entry, Source } from './entry.ts';

/**
 * A state's crosswalk, which maps the previous year's plans to their successors. It is stored with other data about the
 * state and year, which every quote loads. It is cached separately, because not every quote needs it.
 */
export class StateCrosswalk implements Entry {
  readonly #name: MarketName;
  rows: Crosswalk = new Map();
  bytes = 0;
  readonly places = [];

  constructor(name: MarketName) {
    this.#name = name;
  }

  async load(source: Source): Promise<void> {
    const declared = await readDeclaration(source.store, this.#name, ['crosswalk']);
    this.rows = toCrosswalk(declared.crosswalk);
    this.bytes = this.rows.size === 0 ? 0 : 4 * JSON.stringify(declared).length;
  }

  /** Does nothing, because the crosswalk does not depend on the stored plans. */
  apply(): void {}
}
