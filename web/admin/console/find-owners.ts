/** Finds out whose plan an ID means, for an account that sees all organizations. */
import { PlanbaseError, take } from '../../../packages/planbase-client/index.ts';
import { findVariantInId, listVariantIds } from '../../../src/plan/id.ts';
import { planbase } from '../../client.ts';

/** Someone is waiting for these reads. */
const reader = planbase.with({ retries: 2 });
/** The editor and Pipeline must also work while search is down. */
const searcher = planbase.with({ retries: 0, timeoutMs: 2_000 });

/** The editor opens a plan with all its variants, so any of them counts. */
const toFilter = (objectId: string) => ({
  objectId: findVariantInId(objectId) ? listVariantIds(objectId) : [objectId],
  limit: 100,
});

const toSorted = (orgs: readonly string[]): string[] => [...new Set(orgs)].sort();

/** Returns the organization to which a revision belongs; undefined if that cannot be read. */
export async function findOwner(objectId: string, revision: number): Promise<string | undefined> {
  const params = { path: { objectId, revision } };
  const found = await reader.http
    .GET('/v1/plans/{objectId}/revisions/{revision}', { params })
    .catch(() => undefined);
  return found?.data?._org;
}

/** Returns the organizations that have a plan with this ID. */
export async function listOwners(objectId: string): Promise<string[]> {
  // A read by ID prefers the account's own plan, so only the list shows that others have the ID, too.
  const [stored, listed] = await Promise.all([
    readStoredOwners(objectId),
    searcher.http.GET('/v1/plans', { params: { query: toFilter(objectId) } }).catch(() => undefined),
  ]);
  return toSorted([...stored, ...(listed?.data?.items ?? []).map(({ _org }) => _org)]);
}

/** Returns the organizations that have this ID in their history. */
export async function listFormerOwners(objectId: string): Promise<string[]> {
  const { items } = await take(reader.http.GET('/v1/revisions', { params: { query: toFilter(objectId) } }));
  return toSorted(items.map(({ _org }) => _org));
}

async function readStoredOwners(objectId: string): Promise<string[]> {
  try {
    const stored = await reader.plans.find(objectId);
    return stored === undefined ? [] : [stored.plan._org];
  } catch (error) {
    if (error instanceof PlanbaseError && error.code === 'ambiguous-id') return error.problem.orgs ?? [];
    throw error;
  }
}
