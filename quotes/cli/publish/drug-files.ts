/** The drug lists and names to publish. Lists are kept as JSON strings, which take a third of the memory. */
import { isDeepStrictEqual } from 'node:util';
import type { DrugLists, DrugNames } from '../../../src/plan/types.ts';
import type { DrugIndex, FileName, MarketEntry } from '../../published/format.ts';
import type { InsurerMarket } from '../drugs/insurers.ts';
import { exampleDrugNames } from '../examples/drugs.ts';
import { type DataFiles, unlessDamaged } from './data-files.ts';
import type { PublishOptions } from './options.ts';

export class DrugFiles {
  readonly #lists: (InsurerMarket & { readonly json: string })[] = [];
  #names: DrugNames | undefined;

  get isEmpty(): boolean {
    return this.#lists.length === 0 && this.#names === undefined;
  }

  setLists({ issuerId, state, planYear }: InsurerMarket, lists: DrugLists): void {
    this.#lists.push({ issuerId, state, planYear, json: JSON.stringify(lists) });
  }

  /** As in the API, an empty `items` removes the drug names. */
  setNames(names: DrugNames): void {
    this.#names = names;
  }

  /**
   * Writes a market's new drug lists, and returns their index. Insurers without new lists keep their published ones.
   */
  async writeLists(files: DataFiles, market: MarketEntry): Promise<FileName<DrugIndex> | undefined> {
    const own = this.#lists.filter(
      ({ state, planYear }) => state === market.state && planYear === market.planYear,
    );
    if (own.length === 0) return market.drugLists;
    const index = new Map(Object.entries(market.drugLists ? await files.read(market.drugLists) : {}));
    for (const { issuerId, json } of own) index.set(issuerId, await files.writeText(json));
    return await files.write<DrugIndex>(Object.fromEntries([...index].sort(([a], [b]) => (a < b ? -1 : 1))));
  }

  /**
   * Writes the drug names, and returns their file name. Real names that are already published are kept if `setNames`
   * was not called, or got only the fictional examples. The exception is publishing a whole store with
   * --remove-missing, provided that no market's update is held back (`isHeld`).
   */
  async writeNames(
    files: DataFiles,
    published: FileName<DrugNames> | undefined,
    { isEverything, removeMissing, isHeld }: PublishOptions & { readonly isHeld?: boolean } = {},
  ): Promise<FileName<DrugNames> | undefined> {
    const names = this.#names;
    if (names === undefined || isDeepStrictEqual(names, exampleDrugNames)) {
      const former = published === undefined ? undefined : await unlessDamaged(files.read(published));
      const isReal = former !== undefined && !isDeepStrictEqual(former, exampleDrugNames);
      const stays = isEverything ? isReal && !removeMissing : isReal || names === undefined;
      if (stays || isHeld) return published;
    }
    return names?.items.length ? await files.write(names) : undefined;
  }
}
