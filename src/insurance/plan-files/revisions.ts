import { ExplainedError } from '../../lib/explained-error.ts';
import type { Plan } from '../../plan/types.ts';
import type { components } from '../../routes/generated/types.ts';
import { withoutUndo } from './change-sets/names.ts';

type Schemas = components['schemas'];

/**
 * Reads a path of the API. Returns undefined if there is nothing.
 *
 * @param changeToken a write that the answer must include; the result is also undefined if the API lags behind it
 */
export type ReadApi = (path: string, changeToken?: string) => Promise<unknown>;

/** A plan at its newest revision, and how that revision was made. */
export interface NewestPlan extends RevisionSummary {
  readonly plan: Plan;
}

export type RevisionSummary = Schemas['RevisionSummary'];

/** The `Change-Reason` of an import from CMS files. Later imports recognize it in the history, so it must not change. */
export const cmsReason = 'Imported from the CMS Public Use Files';

/** The undo of such an import counts, too: it brings back the values of earlier files, and is nobody's edit. */
export const isCmsImport = ({ statedByClient }: RevisionSummary): boolean =>
  withoutUndo(statedByClient?.reason ?? '') === cmsReason;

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
    return { ...found, plan: found.plan as Plan };
  }

  /** Returns who changed a plan last; undefined if that is unknown. An import from CMS files leaves edits in place. */
  async findEditor(newest: NewestPlan): Promise<string | undefined> {
    if (isEdit(newest) && !isCmsImport(newest)) return newest.actor;
    const changes = (await this.listSinceCreation(newest)).filter(isEdit);
    const edit = changes.findLast((each) => each.operation !== 'create' && !isCmsImport(each));
    return (edit ?? changes.at(-1))?.actor;
  }

  /** Lists revisions, oldest first. Returns none while the history lags. */
  async listSinceCreation(newest: NewestPlan): Promise<RevisionSummary[]> {
    if (newest.operation === 'create') return [newest];
    const items = await this.#list(newest.plan.objectId, newest.revision);
    return items.filter(({ revision }) => revision <= newest.revision).reverse();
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

  /**
   * Lists revisions, newest first, back to the plan's creation. Returns none while the history lags: it could lack a
   * colleague's change.
   */
  async #list(objectId: string, newest: number): Promise<RevisionSummary[]> {
    const items: RevisionSummary[] = [];
    const query = new URLSearchParams({ limit: '100' });
    while (!this.#isHistoryBehind) {
      const path = `${toPlanPath(objectId)}/revisions?${query}`;
      const page = (await this.#read(path, String(newest))) as Schemas['RevisionPage'] | undefined;
      // Waits only once per import. Waiting for each further plan would take too long.
      if (page === undefined) this.#isHistoryBehind = true;
      else {
        items.push(...page.items);
        const created = items.findIndex(
          ({ operation, revision }) => operation === 'create' && revision <= newest,
        );
        if (created >= 0) return items.slice(0, created + 1);
        if (page.cursor === undefined) return items;
        query.set('cursor', page.cursor);
      }
    }
    return [];
  }
}

/** A repair is not an edit: Planbase itself rewrites the same plan. */
const isEdit = ({ operation }: { readonly operation: string }): boolean => operation !== 'repair';
