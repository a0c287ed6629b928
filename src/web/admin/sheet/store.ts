/** The sheet's requests. */

import { toChangeHeaders } from '../../../insurance/plan-files/change-sets/names.ts';
import type { PlanChange } from '../../../insurance/rules/checks/plan-change.ts';
import { toRevision } from '../../../lib/entity-tag.ts';
import { findVariantInId, listVariantIds, parseObjectId, toPriorYearId } from '../../../plan/id.ts';
import type { Plan } from '../../../plan/types.ts';
import { client, listPlans, take } from '../../api.ts';
import { readClaims } from '../../claims.ts';
import { ProblemError } from '../../problem.ts';
import { readToken } from '../../session.ts';
import { findOrg } from '../../ui/find-org.ts';
import { isVariant } from './columns.ts';
import { groupSaves, hasWhole, type Revision, type Save, type Written } from './saves.ts';
import type { Stored, Transaction } from './writes.ts';

type Answer<Value> = Promise<{ data?: Value; error?: unknown; response: Response }>;

export async function takeIfFound<Value>(request: Answer<Value>): Promise<Value | undefined> {
  return (await request).response.status === 404 ? undefined : take(request);
}

async function read(objectId: string): Promise<Stored | undefined> {
  const params = { path: { objectId }, header: { 'Cache-Control': 'no-cache' } };
  const request = client.GET('/v1/plans/{objectId}', { params });
  const plan = await takeIfFound(request);
  return plan && { plan, revision: toRevision((await request).response.headers.get('etag')) };
}

const readsAtOnce = 8;

/** Returns those that exist. It asks for each by its ID, because a search could lag and miss one. */
export async function readPlans(objectIds: readonly string[]): Promise<Stored[]> {
  const found: (Stored | undefined)[] = [];
  for (let at = 0; at < objectIds.length; at += readsAtOnce)
    found.push(...(await Promise.all(objectIds.slice(at, at + readsAtOnce).map(read))));
  return found.filter((stored) => stored !== undefined);
}

export async function readVariants(objectId: string): Promise<Stored[]> {
  const opened = await read(objectId);
  if (opened !== undefined && !isVariant(opened.plan)) return [opened];
  if (parseObjectId(objectId) === undefined) return [];
  return (await readPlans(listVariantIds(objectId))).filter(({ plan }) => isVariant(plan));
}

export async function readLastYear(objectId: string): Promise<Plan[]> {
  const earlier = toPriorYearId(objectId);
  return earlier === undefined ? [] : (await readVariants(earlier)).map(({ plan }) => plan);
}

const answerTimeoutMs = 30_000;
const kinds = { created: 'create', replaced: 'change', deleted: 'delete' } as const;

/**
 * Returns the writes that changed something.
 *
 * @param id of the change set. A transaction that is sent again with it applies once.
 */
export async function transact(id: string, { reason, writes }: Transaction): Promise<Written[]> {
  const header = {
    'Idempotency-Key': id,
    ...toChangeHeaders(id, reason),
    // Waits for indexing, so that the next search finds the change.
    Prefer: 'wait=5',
  };
  const signal = AbortSignal.timeout(answerTimeoutMs);
  const body = { updatesBenchmark: true, writes: [...writes] };
  const request = client.POST('/v1/transactions', { params: { header }, body, signal });
  const { items } = await take(request).catch(async (error) => {
    if (!(error instanceof ProblemError))
      throw signal.aborted ? new Error('The server did not answer in time.') : error;
    // A proxy's answer has no status in its body.
    throw new ProblemError(error.message, { ...error.problem, status: (await request).response.status });
  });
  return items.flatMap(({ objectId, outcome, revision }, at) => {
    const previous = writes[at]?.action === 'undo' ? undefined : writes[at]?.revision;
    return outcome === 'unchanged'
      ? []
      : { objectId, revision, changeSet: id, kind: kinds[outcome], previous };
  });
}

/**
 * Returns the newest `count` saves, and whether there are more.
 *
 * @param changeToken a write that the history must include
 */
export async function readSaves(
  objectId: string,
  plans: readonly Plan[],
  changeToken: number,
  count: number,
): Promise<{ readonly saves: readonly Save[]; readonly hasMore: boolean }> {
  const hasVariants = plans.length === 0 ? findVariantInId(objectId) !== undefined : plans.some(isVariant);
  const filter = { objectId: hasVariants ? listVariantIds(objectId) : [objectId], limit: 100 };
  const header = changeToken > 0 ? { 'Change-Token': `${changeToken}` } : {};
  const revisions: Revision[] = [];
  let query: typeof filter & { cursor?: string } = filter;
  for (;;) {
    const { items, cursor } = await take(client.GET('/v1/revisions', { params: { query, header } }));
    revisions.push(...items);
    const saves = groupSaves(revisions);
    if (cursor === undefined || hasWhole(saves, count))
      return { saves: saves.slice(0, count), hasMore: saves.length > count };
    query = { ...filter, cursor };
  }
}

async function readAt(objectId: string, revision: number | undefined): Promise<Plan | undefined> {
  if (revision === undefined) throw new Error('The history no longer has the earlier version.');
  const params = { path: { objectId, revision } };
  return (await take(client.GET('/v1/plans/{objectId}/revisions/{revision}', { params }))).plan ?? undefined;
}

export async function readChanges(writes: readonly Written[]): Promise<PlanChange[]> {
  const changes: PlanChange[] = [];
  // One variant at a time, because an organization may send only so many requests at once.
  for (const { objectId, revision, previous, kind } of writes.toSorted((a, b) =>
    a.objectId.localeCompare(b.objectId),
  )) {
    const [before, after] = await Promise.all([
      kind === 'create' ? undefined : readAt(objectId, previous),
      kind === 'delete' ? undefined : readAt(objectId, revision),
    ]);
    changes.push({ before, after });
  }
  return changes;
}

export const findOwnOrg = (): Promise<string> =>
  findOrg(readClaims(readToken() ?? ''), () => listPlans({ limit: 1 }));
