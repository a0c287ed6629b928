/** Reads change sets and their writes, for the command line and the page. */
import { canonical } from '../../../json/canonical.ts';
import { readReason } from '../../../lib/describe-problem.ts';
import { ExplainedError } from '../../../lib/explained-error.ts';
import type { Plan } from '../../../plan/types.ts';
import type { components } from '../../../routes/generated/types.ts';
import type { PlanChange } from '../../rules/checks/plan-change.ts';
import { toPlanPath } from '../revisions.ts';

type Schemas = components['schemas'];

export type ChangeSet = Schemas['ChangeSetSummary'];
export type Written = Schemas['PlanRevision'];

/** Sends a request with `body` as JSON, again during short outages. Returns the response of any other status. */
export type Send = (
  method: 'GET' | 'POST' | 'PATCH',
  path: string,
  body?: unknown,
  headers?: Readonly<Record<string, string>>,
) => Promise<Response>;

export async function toFailure(response: Response): Promise<ExplainedError> {
  return new ExplainedError(await readReason(response, `Planbase responded ${response.status}.`));
}

/** Returns undefined if there is nothing at this path. */
export async function read<Body>(send: Send, path: string): Promise<Body | undefined> {
  const response = await send('GET', path, undefined, { 'cache-control': 'no-cache' });
  if (response.status === 404) return undefined;
  if (!response.ok) throw await toFailure(response);
  return (await response.json()) as Body;
}

type Filter = Readonly<Record<string, string | undefined>>;

async function readList<Body>(send: Send, path: string, filter: Filter): Promise<Body> {
  const given = Object.entries(filter).filter((entry): entry is [string, string] => entry[1] !== undefined);
  const body = await read<Body>(send, `${path}?${new URLSearchParams(given)}`);
  if (body === undefined) throw new ExplainedError('This version of the API has no change sets. Upgrade it.');
  return body;
}

/** @param filter the parameters of `listChangeSets` */
export const listChangeSets = (send: Send, filter: Filter): Promise<Schemas['ChangeSets']> =>
  readList(send, '/v1/change-sets', filter);

/** @param filter the parameters of `listAllRevisions` */
export const listRevisions = (send: Send, filter: Filter): Promise<Schemas['PlanRevisionPage']> =>
  readList(send, '/v1/revisions', { limit: '100', ...filter });

/** Returns all writes of a change set, newest first. */
export async function listWrites(
  send: Send,
  filter: { readonly changeSet: string; readonly org?: string | undefined },
  onProgress?: (count: number) => void,
): Promise<Written[]> {
  const writes: Written[] = [];
  let cursor: string | undefined;
  do {
    const page = await listRevisions(send, { ...filter, cursor });
    writes.push(...page.items);
    onProgress?.(writes.length);
    ({ cursor } = page);
  } while (cursor !== undefined);
  return writes;
}

/** Returns the plan as a write left it; undefined if it deleted the plan. */
export async function readAfter(send: Send, { objectId, revision }: Written): Promise<Plan | undefined> {
  const found = await read<Schemas['Revision']>(send, `${toPlanPath(objectId)}/revisions/${revision}`);
  if (found === undefined) throw erased(objectId);
  return found.plan ?? undefined;
}

/** Returns the plan as a write found it; undefined if it created the plan. */
export async function readBefore(send: Send, write: Written): Promise<Plan | undefined> {
  const { objectId, operation, revision, at } = write;
  if (operation === 'create') return undefined;
  const { items } = await listRevisions(send, { objectId, to: new Date(Date.parse(at) + 1).toISOString() });
  const previous = items.find((each) => each.revision < revision);
  if (previous === undefined) throw erased(objectId);
  return await readAfter(send, previous);
}

/** @param writes of one `objectId`, newest first */
export async function readChange(send: Send, writes: readonly Written[]): Promise<PlanChange> {
  const [newest, oldest] = [writes[0], writes.at(-1)];
  return {
    before: oldest && (await readBefore(send, oldest)),
    after: newest && (await readAfter(send, newest)),
  };
}

export class ErasedError extends ExplainedError {}

const erased = (objectId: string) =>
  new ErasedError(`The history no longer has that version of ${objectId}.`);

/** Whether it is certain that a plan is now as this write found it. */
export async function isAsBefore(send: Send, write: Written): Promise<boolean> {
  try {
    const before = await readBefore(send, write);
    return (
      canonical(before ?? null) === canonical((await read<Plan>(send, toPlanPath(write.objectId))) ?? null)
    );
  } catch (error) {
    if (error instanceof ErasedError) return false;
    throw error;
  }
}
