/**
 * Finds out which writes are lost. Redis stores the plans, and can lose writes, for example when it is restored from a
 * backup. The history is stored separately, and may still list those writes.
 */
import { inGroups } from '../../src/lib/groups.ts';
import { Lineage } from '../../src/plan/lineage.ts';
import { inOrg } from '../writes/send.ts';
import { listRevisions, readEach, readStored, type Send, type Written } from './history.ts';

/** The API's limit on the values of the query parameter `objectId`. */
export const maxPlans = 20;
/** The `maximum` of the parameter `limit`. */
const maxPageWrites = 100;

/**
 * Returns these writes and all later writes to the same plans, newest first. Some older ones may be included. It finds
 * where to stop from each write's `base` (the revision that it replaced) rather than from its time, because a clock can
 * be set back.
 *
 * @param writes of one organization, to at most `maxPlans` plans
 */
export async function listSince(send: Send, writes: readonly Written[]): Promise<Written[]> {
  const filter = { objectId: [...new Set(writes.map(({ objectId }) => objectId))], org: writes[0]?._org };
  const start = writes.reduce((least, { base, revision }) => Math.min(least, base ?? revision), Infinity);
  const found: Written[] = [];
  // Usually there are no later writes, so the first page only needs room for these writes and their bases.
  let limit = Math.min(writes.length + filter.objectId.length, maxPageWrites);
  for (let cursor: string | undefined; ; limit = maxPageWrites) {
    const page = await listRevisions(send, { ...filter, cursor, limit: `${limit}` });
    found.push(...page.items);
    ({ cursor } = page);
    if (cursor === undefined || page.items.some(({ revision }) => revision <= start)) return found;
  }
}

/** @param writes from `listSince` */
export async function readLineage(
  send: Send,
  objectId: string,
  writes: readonly Written[],
): Promise<Lineage> {
  const own = writes.filter((write) => write.objectId === objectId);
  return new Lineage(own, (await readStored(send, objectId)).revision);
}

/** Returns the writes that the store has not lost. All must belong to one organization. */
export async function withoutLost(send: Send, writes: readonly Written[]): Promise<Written[]> {
  const kept: Written[] = [];
  for (const group of inGroups(writes, maxPlans)) {
    const since = await listSince(send, group);
    const lineages = await readEach(group, ({ objectId, _org }) =>
      readLineage(inOrg(send, _org), objectId, since),
    );
    kept.push(...group.filter(({ revision }, at) => lineages[at]?.kept.has(revision)));
  }
  return kept;
}
