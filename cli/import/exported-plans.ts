import { canonical } from '../../src/json/canonical.ts';
import { splitVariant } from '../../src/plan/id.ts';
import type { Plan } from '../../src/plan/types.ts';
import type { PremiumKeys } from '../../src/plan-files/cms/premiums.ts';
import type { StoredKeys } from '../../src/plan-files/cms/stored-premiums.ts';
import type { StoredPlans } from '../../src/plan-files/decide.ts';
import { type ReadApi, readRevision } from '../../src/plan-files/revisions.ts';
import type { components } from '../../src/routes/generated/types.ts';
import { type Api, get, readExport } from './api.ts';

type Schemas = components['schemas'];

interface Stored {
  readonly revision: number;
  readonly hash: number | bigint;
  readonly series: string | undefined;
  readonly keys: PremiumKeys | undefined;
  isFound: boolean;
}

/** All plans of an API, of which it keeps only hashes. */
export class ExportedPlans implements StoredPlans {
  readonly #api: Api;
  readonly #signal: AbortSignal;
  readonly #plans = new Map<string, Stored>();
  readonly #series = new Set<string | undefined>();

  private constructor(api: Api, signal: AbortSignal) {
    this.#api = api;
    this.#signal = signal;
  }

  static async read(api: Api, signal: AbortSignal): Promise<ExportedPlans> {
    const stored = new ExportedPlans(api, signal);
    for await (const line of readExport(api, signal, '&hasRevisions=true')) {
      const { revision, plan } = JSON.parse(new TextDecoder().decode(line)) as Schemas['PlanAtRevision'];
      stored.#plans.set(plan.objectId, {
        revision,
        hash: hash(plan),
        series: toSeries(plan),
        keys: toPremiumKeys(plan),
        isFound: false,
      });
    }
    return stored;
  }

  find(objectId: string, plan: Plan | undefined) {
    const stored = this.#plans.get(objectId);
    if (plan !== undefined) this.#series.add(toSeries(plan));
    if (stored === undefined) return undefined;
    stored.isFound = true;
    return { revision: stored.revision, isSame: plan !== undefined && stored.hash === hash(plan) };
  }

  findAny(objectIds: readonly string[]) {
    return objectIds.find((objectId) => this.#plans.has(objectId));
  }

  /** Returns the plans that come from the files of CMS. */
  listKeys(): readonly StoredKeys[] {
    return [...this.#plans].flatMap(([objectId, { keys }]) => (keys === undefined ? [] : { objectId, keys }));
  }

  readRevision(objectId: string, revision: number): Promise<Plan | undefined> {
    return readRevision(this.read, objectId, revision);
  }

  /** Returns what happens to a plan if a line deletes this revision of it. */
  compareDeletion(objectId: string, revision: number): 'deleted' | 'kept' | 'unchanged' {
    const stored = this.#plans.get(objectId);
    if (stored === undefined) return 'unchanged';
    stored.isFound = true;
    return stored.revision === revision ? 'deleted' : 'kept';
  }

  /** Returns stored plans that the file lacks, although it has others of their series. */
  listMissing(): readonly string[] {
    return [...this.#plans].flatMap(([objectId, { series, isFound }]) =>
      isFound || series === undefined || !this.#series.has(series) ? [] : [objectId],
    );
  }

  readonly read: ReadApi = async (path) => {
    const response = await get(this.#api, path, this.#signal, [404]);
    return response.ok ? await response.json() : undefined;
  };
}

const hash = (plan: Plan): number | bigint => Bun.hash(canonical(plan));

/** Returns what plans have in common that are published together; undefined for a plan without a year. */
function toSeries({ _org, planYear, state, issuer, attributes }: Plan): string | undefined {
  if (planYear === undefined) return undefined;
  return JSON.stringify([_org, planYear, state, issuer, attributes?.['source']]);
}

/** Returns what finds the premiums of a plan, as the import of the CMS files has stored it. */
function toPremiumKeys({ planYear, state = '', attributes = {} }: Plan): PremiumKeys | undefined {
  const { hiosPlanId, serviceAreaId } = attributes;
  if (hiosPlanId === undefined || serviceAreaId === undefined) return undefined;
  const { standardId } = splitVariant(hiosPlanId);
  return {
    year: String(planYear),
    state,
    standardId,
    issuer: hiosPlanId.slice(0, 5),
    serviceArea: serviceAreaId,
  };
}
