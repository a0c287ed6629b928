import { type Api, get, send } from '../../../cli/import/api.ts';
import type { ImportOptions } from '../../../cli/import/options.ts';
import { readExport } from '../../../cli/import/read-export.ts';
import { findOrg } from '../../../cli/sign-in/me.ts';
import { readReason } from '../../../src/lib/describe-problem.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import type { DrugLists, DrugNames, Plan } from '../../../src/plan/types.ts';
import type { DrugTarget } from './import-drugs.ts';
import { type InsurerMarket, Insurers } from './insurers.ts';

export const toListsPath = ({ state, planYear, issuerId }: InsurerMarket, org: string): string =>
  `/v1/markets/${state}/${planYear}/drug-lists/${issuerId}?org=${encodeURIComponent(org)}`;

export const toNamesPath = (org: string): string => `/v1/drug-names?org=${encodeURIComponent(org)}`;

/** One organization's drug data in an API. */
export class ApiTarget implements DrugTarget {
  readonly #api: Api;
  readonly #signal: AbortSignal;
  readonly #org: string;
  readonly #insurers = new Insurers();

  static async open({ api, signal, org }: Pick<ImportOptions, 'api' | 'signal' | 'org'>): Promise<ApiTarget> {
    return new ApiTarget(api, signal, org ?? (await findOrg(api, signal)));
  }

  constructor(api: Api, signal: AbortSignal, org: string) {
    this.#api = api;
    this.#signal = signal;
    this.#org = org;
  }

  /** Counts a plan as stored. */
  readonly assume = (plan: Plan): void => {
    if (plan._org === this.#org) this.#insurers.add(plan);
  };

  async listInsurers() {
    // Unlike a list, an export has the plans that are not indexed yet.
    for await (const { plan } of readExport(this.#api, this.#signal)) this.assume(plan);
    return this.#insurers.list();
  }

  readLists(market: InsurerMarket): Promise<DrugLists | undefined> {
    return this.#read(toListsPath(market, this.#org));
  }

  readNames(): Promise<DrugNames | undefined> {
    return this.#read(toNamesPath(this.#org));
  }

  writeLists(market: InsurerMarket, lists: DrugLists): Promise<void> {
    return this.#put(`The lists of insurer ${market.issuerId}`, toListsPath(market, this.#org), lists);
  }

  writeNames(names: DrugNames): Promise<void> {
    return this.#put('The drug names', toNamesPath(this.#org), names);
  }

  async #read<Value>(path: string): Promise<Value | undefined> {
    const response = await get(this.#api, path, this.#signal, [404]);
    // The API returns what the contract says.
    return response.ok ? ((await response.json()) as Value) : undefined;
  }

  async #put(what: string, path: string, value: unknown): Promise<void> {
    const response = await send(this.#api, 'PUT', path, value, this.#signal);
    if (!response.ok) throw new ExplainedError(`${what} could not be stored: ${await readReason(response)}`);
  }
}
