import { ExplainedError } from '../lib/explained-error.ts';
import type { Plan } from '../plan/types.ts';
import type { components } from '../routes/generated/types.ts';

type Schemas = components['schemas'];

/**
 * Reads a path of the API. Returns undefined if there is nothing.
 *
 * @param changeToken a write that the answer must include; the result is also undefined if the API lags behind it
 */
export type ReadApi = (path: string, changeToken?: string) => Promise<unknown>;

/** A plan at its newest revision, and who made that revision. */
export interface NewestPlan {
  readonly revision: number;
  readonly plan: Plan;
  readonly actor: string | undefined;
}

export const toPlanPath = (objectId: string): string => `/v1/plans/${encodeURIComponent(objectId)}`;

/** Reads the revisions of stored plans during one import. */
export class Revisions {
  readonly #read: ReadApi;
  #isHistoryBehind = false;

  constructor(read: ReadApi) {
    this.#read = read;
  }

  /** Returns the plan at a revision, by default the newest; undefined if there is none. */
  async readPlan(objectId: string, revision?: number): Promise<Plan | undefined> {
    if (revision === undefined) return (await this.#read(toPlanPath(objectId))) as Plan | undefined;
    return (await this.#readRevision(objectId, revision))?.plan ?? undefined;
  }

  /** Reads a plan that exists. */
  async readNewest(objectId: string, revision: number): Promise<NewestPlan> {
    const found = await this.#readRevision(objectId, revision);
    if (found === undefined) throw new ExplainedError(`${objectId} just changed. Try again.`);
    const newest = { revision, plan: found.plan as Plan };
    if (found.operation !== 'repair') return { ...newest, actor: found.actor };
    const items = await this.#list(objectId, revision);
    return { ...newest, actor: items.find(isEdit)?.actor };
  }

  /** Whether it is certain that nobody but `actor` has changed a plan after the revision `since`. */
  async hasOnlyEditsBy(actor: string, objectId: string, since: number, newest: number): Promise<boolean> {
    const items = await this.#list(objectId, newest);
    const at = items.findIndex(({ revision }) => revision === since);
    const edits = items.slice(0, at).filter(isEdit);
    return at > 0 && edits.every((edit) => edit.actor === actor);
  }

  async #readRevision(objectId: string, revision: number): Promise<Schemas['Revision'] | undefined> {
    const path = `${toPlanPath(objectId)}/revisions/${revision}`;
    return (await this.#read(path)) as Schemas['Revision'] | undefined;
  }

  /** Lists revisions, newest first. Returns none while the history lags: it could lack a colleague's change. */
  async #list(objectId: string, newest: number): Promise<Schemas['RevisionPage']['items']> {
    if (this.#isHistoryBehind) return [];
    const page = await this.#read(`${toPlanPath(objectId)}/revisions`, String(newest));
    // Waiting again for each further plan would take too long.
    if (page === undefined) this.#isHistoryBehind = true;
    return (page as Schemas['RevisionPage'] | undefined)?.items ?? [];
  }
}

/** In a repair, Planbase itself writes the same plan again. */
const isEdit = ({ operation }: { readonly operation: string }): boolean => operation !== 'repair';
