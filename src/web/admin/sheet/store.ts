/** The sheet's requests. */

import { findVariantInId, listVariantIds, parseObjectId, toPriorYearId } from '../../../plan/id.ts';
import type { Plan } from '../../../plan/types.ts';
import { client, listPlans, take } from '../../api.ts';
import { readClaims } from '../../claims.ts';
import { readToken } from '../../session.ts';
import { findOrg } from '../../ui/find-org.ts';
import { benchmarkAge, describeMoves, findBenchmarkMoves } from './benchmark.ts';
import { isVariant } from './columns.ts';
import { describeVariants } from './describe.ts';
import { groupSaves, type Save, type VariantHistory } from './saves.ts';
import type { Store, Stored } from './writes.ts';

type Answer<Value> = Promise<{ data?: Value; error?: unknown; response: Response }>;

const toRevision = (etag: string | null): number => Number(etag?.replaceAll(/\D/g, ''));

async function takeIfFound<Value>(request: Answer<Value>): Promise<Value | undefined> {
  return (await request).response.status === 404 ? undefined : take(request);
}

async function read(objectId: string): Promise<Stored | undefined> {
  const params = { path: { objectId }, header: { 'Cache-Control': 'no-cache' } };
  const request = client.GET('/v1/plans/{objectId}', { params });
  const plan = await takeIfFound(request);
  return plan && { plan, revision: toRevision((await request).response.headers.get('etag')) };
}

async function takeRevision(request: Answer<unknown>): Promise<number | undefined> {
  const { ok, status, headers } = (await request).response;
  if (status === 412) return undefined;
  if (!ok) await take(request);
  return toRevision(headers.get('etag') ?? headers.get('change-token'));
}

/** @param reason what the history says about the writes */
export function openStore(reason = ''): Store {
  // Waits for indexing, so that the next search finds the change.
  const common = {
    Prefer: 'wait=5, return=minimal',
    ...(reason && { 'Change-Reason': encodeURIComponent(reason) }),
  };
  const at = (revision: number) => ({ ...common, 'If-Match': `"${revision}"` });
  return {
    read,
    put(plan, revision) {
      const header = revision === undefined ? { ...common, 'If-None-Match': '*' } : at(revision);
      const params = { path: { objectId: plan.objectId }, header };
      return takeRevision(client.PUT('/v1/plans/{objectId}', { params, body: plan }));
    },
    remove: (objectId, revision) =>
      takeRevision(
        client.DELETE('/v1/plans/{objectId}', { params: { path: { objectId }, header: at(revision) } }),
      ),
    undo({ objectId, revision }, current) {
      const params = { path: { objectId, revision }, header: current === undefined ? common : at(current) };
      return takeRevision(client.POST('/v1/plans/{objectId}/revisions/{revision}/undo', { params }));
    },
  };
}

/** Reads all variants of a plan. It asks for each by its ID, because a search could lag and miss one. */
export async function readVariants(objectId: string): Promise<Plan[]> {
  const opened = (await read(objectId))?.plan;
  if (opened !== undefined && !isVariant(opened)) return [opened];
  if (parseObjectId(objectId) === undefined) return [];
  const all = await Promise.all(
    listVariantIds(objectId).map(async (id) => (id === objectId ? opened : (await read(id))?.plan)),
  );
  return all.flatMap((plan) => (plan !== undefined && isVariant(plan) ? plan : []));
}

export async function readLastYear(objectId: string): Promise<Plan[]> {
  const earlier = toPriorYearId(objectId);
  return earlier === undefined ? [] : readVariants(earlier);
}

/** @param changeToken a write that the history must include */
export async function readSaves(
  objectId: string,
  plans: readonly Plan[],
  changeToken: number,
): Promise<Save[]> {
  const hasVariants = plans.length === 0 ? findVariantInId(objectId) !== undefined : plans.some(isVariant);
  const histories = (hasVariants ? listVariantIds(objectId) : [objectId]).map(
    async (id): Promise<VariantHistory> => {
      const header = changeToken > 0 ? { 'Change-Token': `${changeToken}` } : {};
      const params = { path: { objectId: id }, query: { limit: 100 }, header };
      const page = await takeIfFound(client.GET('/v1/plans/{objectId}/revisions', { params }));
      return { objectId: id, items: page?.items ?? [], isTruncated: page?.cursor !== undefined };
    },
  );
  return groupSaves(await Promise.all(histories));
}

export async function readChanges({ kind, writes }: Save) {
  const readAt = async (objectId: string, revision: number) =>
    (
      await take(
        client.GET('/v1/plans/{objectId}/revisions/{revision}', { params: { path: { objectId, revision } } }),
      )
    ).plan;
  const pairs: [Plan, Plan][] = [];
  // One variant at a time, because an organization may send only so many requests at once.
  for (const { objectId, revision, previous } of writes.toSorted((a, b) =>
    a.objectId.localeCompare(b.objectId),
  )) {
    if (kind !== 'change' || previous === undefined) continue;
    const [before, after] = await Promise.all([readAt(objectId, previous), readAt(objectId, revision)]);
    if (before && after) pairs.push([before, after]);
  }
  return describeVariants(pairs);
}

/** Loads the market, and returns a function that describes how new rates for this plan would affect its benchmarks. */
export async function readMarket(before: Plan): Promise<(after: Plan) => string> {
  const { state, planYear } = before;
  if (state === undefined || planYear === undefined)
    return () => 'This plan has no state or year, so it moves no benchmark.';
  const path = { state, planYear };
  const [positions, declaration] = await Promise.all([
    take(
      client.GET('/v1/markets/{state}/{planYear}/positions', {
        params: { path, query: { age: benchmarkAge, metalLevel: 'Silver' } },
      }),
    ),
    takeIfFound(client.GET('/v1/markets/{state}/{planYear}', { params: { path } })),
  ]);
  return (after) => describeMoves(findBenchmarkMoves(before, after, positions, declaration ?? {}));
}

export const findOwnOrg = (): Promise<string> =>
  findOrg(readClaims(readToken() ?? ''), () => listPlans({ limit: 1 }));
