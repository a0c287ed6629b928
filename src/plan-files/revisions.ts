import { ExplainedError } from '../lib/explained-error.ts';
import type { Plan } from '../plan/types.ts';
import type { components } from '../routes/generated/types.ts';

type Schemas = components['schemas'];

/** Reads a path of the API. Returns undefined if there is nothing. */
export type ReadApi = (path: string) => Promise<unknown>;

/** A plan at its newest revision, and who has made that. */
export interface NewestPlan {
  readonly revision: number;
  readonly plan: Plan;
  readonly actor: string | undefined;
}

export const toRevisionsPath = (objectId: string): string =>
  `/v1/plans/${encodeURIComponent(objectId)}/revisions`;

/** Reads a plan that exists. */
export async function readNewest(read: ReadApi, objectId: string, revision: number): Promise<NewestPlan> {
  const path = toRevisionsPath(objectId);
  const found = (await read(`${path}/${revision}`)) as Schemas['Revision'] | undefined;
  if (found === undefined) throw new ExplainedError(`${objectId} has just changed. Try again.`);
  const newest = { revision, plan: found.plan as Plan };
  if (found.operation !== 'repair') return { ...newest, actor: found.actor };
  // Planbase itself has written the same plan again.
  const { items } = (await read(path)) as Schemas['RevisionPage'];
  return { ...newest, actor: items.find(({ operation }) => operation !== 'repair')?.actor };
}

/** Returns the plan at a revision; undefined if it has none. */
export async function readRevision(
  read: ReadApi,
  objectId: string,
  revision: number,
): Promise<Plan | undefined> {
  const found = (await read(`${toRevisionsPath(objectId)}/${revision}`)) as Schemas['Revision'] | undefined;
  return found?.plan ?? undefined;
}
