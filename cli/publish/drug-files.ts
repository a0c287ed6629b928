/** The drug lists and names of an edition. Lists are kept as texts, which take a third of the memory. */
import type { DrugLists, DrugNames } from '../../src/plan/types.ts';
import type { DrugIndex, FileName, MarketEntry } from '../../src/published/format.ts';
import type { InsurerMarket } from '../drugs/insurers.ts';
import type { DataFiles } from './data-files.ts';

export class DrugFiles {
  readonly #lists: (InsurerMarket & { readonly json: string })[] = [];
  #names: { readonly names: DrugNames; readonly replaces: boolean } | undefined;

  get isEmpty(): boolean {
    return this.#lists.length === 0 && this.#names === undefined;
  }

  setLists({ issuerId, state, planYear }: InsurerMarket, lists: DrugLists): void {
    this.#lists.push({ issuerId, state, planYear, json: JSON.stringify(lists) });
  }

  /** As in the API, no items remove them. */
  setNames(names: DrugNames, when: 'always' | 'unless-published' = 'always'): void {
    this.#names = { names, replaces: when === 'always' };
  }

  /** The market's other insurers keep their lists. */
  async writeLists(files: DataFiles, market: MarketEntry): Promise<FileName<DrugIndex> | undefined> {
    const own = this.#lists.filter(
      ({ state, planYear }) => state === market.state && planYear === market.planYear,
    );
    if (own.length === 0) return market.drugLists;
    const index = new Map(Object.entries(market.drugLists ? await files.read(market.drugLists) : {}));
    for (const { issuerId, json } of own) index.set(issuerId, await files.writeText(json));
    return await files.write<DrugIndex>(Object.fromEntries([...index].sort(([a], [b]) => (a < b ? -1 : 1))));
  }

  async writeNames(files: DataFiles, published: FileName<DrugNames> | undefined) {
    if (this.#names === undefined || (published !== undefined && !this.#names.replaces)) return published;
    return this.#names.names.items.length === 0 ? undefined : await files.write(this.#names.names);
  }
}
