import { toPlanPath } from '../../files/writes/send.ts';
import type { Plan } from '../../src/plan/types.ts';
import { readMe } from '../sign-in/me.ts';
import { type Api, get } from './api.ts';
import type { ExportedPlans } from './exported-plans.ts';
import type { Supplier } from './read-plan-line.ts';

/** Asks the API for the values with which it would complete a brief plan. */
export class ApiSupplier implements Supplier {
  readonly #api: Api;
  readonly #signal: AbortSignal;
  readonly #stored: ExportedPlans;
  #me: ReturnType<typeof readMe> | undefined;
  /** The last result of `findOrg`, for callers that cannot wait. */
  knownOrg: string | undefined;

  constructor(api: Api, signal: AbortSignal, stored: ExportedPlans) {
    this.#api = api;
    this.#signal = signal;
    this.#stored = stored;
  }

  async readStored(objectId: string, org?: string): Promise<Plan | undefined> {
    if (!(await this.#stored.isReadable()) || (await this.#stored.findAny([objectId])) === undefined)
      return undefined;
    const api = { ...this.#api, org: this.#api.org ?? org };
    // After a 403 for another organization, or a 409 for an ID that several have, the API refuses the line, too.
    const response = await get(api, toPlanPath(objectId), this.#signal, [403, 404, 409], {
      'cache-control': 'no-cache',
    });
    // The contract guarantees that the body is a plan.
    return response.ok ? ((await response.json()) as Plan) : undefined;
  }

  async findOrg(): Promise<string | undefined> {
    this.knownOrg = this.#api.org ?? (await this.#readMe())?.org;
    return this.knownOrg;
  }

  /** Returns the organization of a plan that states none. Only an operator's can be another one than its own. */
  async findOwner(objectId: string): Promise<string | undefined> {
    const maySeeOthers = this.#api.org === undefined && (await this.#readMe())?.hasAllOrgs;
    return (maySeeOthers ? await this.readStored(objectId) : undefined)?._org ?? (await this.findOrg());
  }

  #readMe() {
    this.#me ??= readMe(this.#api, this.#signal);
    return this.#me;
  }
}
