/**
 * Writes the variants of a plan. The API has no transaction for several documents, so each variant succeeds or fails by
 * itself, and the outcome says which.
 */
import type { Plan } from '../../../plan/types.ts';
import { applyEdits, type Conflict, type Edit, findConflicts } from './edits.ts';
import { isSame } from './field.ts';
import type { Written } from './saves.ts';

export interface Stored {
  readonly plan: Plan;
  readonly revision: number;
}

/** The API. A write returns its revision, or undefined if the plan is no longer at the given one. */
export interface Store {
  read(objectId: string): Promise<Stored | undefined>;
  /** @param revision undefined to create the plan */
  put(plan: Plan, revision: number | undefined): Promise<number | undefined>;
  remove(objectId: string, revision: number): Promise<number | undefined>;
  /** @param revision undefined if the plan is deleted */
  undo(written: Written, revision: number | undefined): Promise<number | undefined>;
}

/** The write of one variant. It may be run again after a failure, and returns undefined if nothing was left to do. */
export interface Step {
  readonly objectId: string;
  run(): Promise<Written | undefined>;
}

export interface Outcome {
  readonly written: readonly Written[];
  readonly failed: readonly (Step & { readonly error: unknown })[];
}

export async function runSteps(steps: readonly Step[]): Promise<Outcome> {
  const results = await Promise.allSettled(steps.map((step) => step.run()));
  return {
    written: results.flatMap((result) => (result.status === 'fulfilled' && result.value) || []),
    failed: steps.flatMap((step, at) => {
      const result = results[at];
      return result?.status === 'rejected' ? { ...step, error: result.reason } : [];
    }),
  };
}

const maxAttempts = 5;

/** Makes a step that reads the variant, and starts over if somebody else writes it before `write` does. */
function toStep(
  store: Store,
  objectId: string,
  kind: Written['kind'],
  write: (stored: Stored | undefined) => Promise<number | undefined> | 'done',
): Step {
  return {
    objectId,
    async run() {
      for (let attempt = 0; attempt < maxAttempts; attempt++) {
        const stored = await store.read(objectId);
        const revision = await write(stored);
        // A write that changes nothing answers with the present revision, which may be somebody else's.
        if (revision === 'done' || (stored !== undefined && revision === stored.revision)) return undefined;
        if (revision !== undefined) return { objectId, revision, kind };
      }
      throw new Error('Others keep changing it. Try again in a moment.');
    },
  };
}

/** An answer can be lost although the plan was written. */
async function put(store: Store, plan: Plan, revision: number | undefined): Promise<number | undefined> {
  try {
    return await store.put(plan, revision);
  } catch (error) {
    const stored = await store.read(plan.objectId).catch(() => undefined);
    if (stored !== undefined && isSame(stored.plan, plan)) return stored.revision;
    throw error;
  }
}

const listIds = (edits: readonly Edit[]) => [...new Set(edits.map(({ objectId }) => objectId))].sort();

/** Finds the cells to ask about, before any variant is written. A variant that cannot be read fails in its step. */
export async function readConflicts(store: Store, edits: readonly Edit[]): Promise<Conflict[]> {
  const stored = await Promise.all(
    listIds(edits).map((objectId) => store.read(objectId).catch(() => undefined)),
  );
  return stored.flatMap((each) => (each === undefined ? [] : findConflicts(each.plan, edits)));
}

export const toSaveSteps = (store: Store, edits: readonly Edit[]): Step[] =>
  listIds(edits).map((objectId) =>
    toStep(store, objectId, 'change', (stored) => {
      if (stored === undefined) throw new Error('Someone has deleted it.');
      const [conflict] = findConflicts(stored.plan, edits);
      if (conflict !== undefined)
        throw new Error(`Someone else has just changed “${conflict.field.name}”. Select Save to decide.`);
      const plan = applyEdits(stored.plan, edits);
      const lost = edits.find(
        (edit) => edit.objectId === objectId && !isSame(edit.field.read(plan), edit.to),
      );
      if (lost !== undefined) throw new Error(`It does not have “${lost.field.name}”. Discard that change.`);
      return isSame(plan, stored.plan) ? 'done' : put(store, plan, stored.revision);
    }),
  );

export const toCreateSteps = (store: Store, plans: readonly Plan[]): Step[] =>
  plans.map((plan) =>
    toStep(store, plan.objectId, 'create', (stored) => {
      if (stored === undefined) return put(store, plan, undefined);
      if (isSame(stored.plan, plan)) return 'done';
      throw new Error('A plan with this ID and year already exists.');
    }),
  );

export const toDeleteSteps = (store: Store, objectIds: readonly string[]): Step[] =>
  objectIds.map((objectId) =>
    toStep(store, objectId, 'delete', (stored) =>
      stored ? store.remove(objectId, stored.revision) : 'done',
    ),
  );

/** Undoes only these writes. Later changes to other values are kept. */
export const toUndoSteps = (store: Store, writes: readonly Written[]): Step[] =>
  writes.flatMap((written) => {
    const { objectId, kind } = written;
    if (kind === 'create') return toDeleteSteps(store, [objectId]);
    return toStep(store, objectId, kind === 'delete' ? 'create' : 'change', (stored) =>
      kind === 'delete' && stored ? 'done' : store.undo(written, stored?.revision),
    );
  });
