/** Cache entries for drug data. Quotes without drugs do not load them, and no change of a plan affects them. */
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { digestDrugNames, listDrugInsurers, readDrugLists, readDrugNames } from '../../src/store/drugs.ts';
import type { MarketName } from '../../src/store/markets.ts';
import { type Catalog, toCatalog } from '../rules/drugs/catalog.ts';
import { type DrugList, openLists } from '../rules/drugs/lists.ts';
import type { Entry, Source } from './entry.ts';

/** The drug lists of one state and year. */
export class StateDrugLists implements Entry {
  readonly #name: MarketName;
  readonly byPlan = new Map<string, DrugList>();
  bytes = 0;
  readonly places = [];

  constructor(name: MarketName) {
    this.#name = name;
  }

  async load({ store, signal }: Source): Promise<void> {
    for (const issuerId of await listDrugInsurers(store, this.#name)) {
      signal.throwIfAborted();
      const json = await readDrugLists(store, this.#name, issuerId);
      if (json === undefined) continue;
      const lists = openLists(JSON.parse(json));
      for (const [planId, list] of lists) this.byPlan.set(planId, list);
      // The 10,000 bytes are for the interpreted coverage terms, which each opened list keeps for itself.
      this.bytes += 2 * json.length + 100 * lists.size + 10_000 * new Set(lists.values()).size;
    }
  }

  apply(): void {}
}

export class OrgDrugNames implements Entry {
  readonly #org: string;
  /** `DrugNames`, ready to send. Undefined if there are none. */
  document:
    | {
        readonly json: Uint8Array<ArrayBuffer>;
        readonly gzipped: Uint8Array<ArrayBuffer>;
        readonly digest: string;
      }
    | undefined;
  catalog: Catalog = toCatalog();
  bytes = 0;
  readonly places = [];

  constructor(org: string) {
    this.#org = org;
  }

  async load({ store }: Source): Promise<void> {
    const json = await readDrugNames(store, this.#org);
    if (json === undefined) return;
    const plain = new TextEncoder().encode(json);
    // A copy, because the buffer of zlib may be larger than its content.
    const gzipped = new Uint8Array(await promisify(gzip)(plain));
    this.document = { json: plain, gzipped, digest: digestDrugNames(json) };
    this.catalog = toCatalog(JSON.parse(json));
    this.bytes = 2 * json.length + gzipped.length + 200 * this.catalog.drugs.size;
  }

  apply(): void {}
}
