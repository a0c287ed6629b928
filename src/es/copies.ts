import type { Search } from './client.ts';

/**
 * The default number of replicas, which lets an index survive the loss of one node. If an operator changes the number
 * for an index, the index that replaces it gets as many.
 */
export const defaultCopies = 1;

/** Before version 8, Elasticsearch answers 408 if a health request times out while waiting. That is no error here. */
const ignore = [408];

/**
 * The value of `auto_expand_replicas` that removes an index's replicas. The setting also records that Planbase removed
 * them, so they are restored even if the request arrives late, after `_meta.isFilling` has been cleared.
 */
export const noReplicas = '0-0';

/** Returns the number of replicas that the live index is set to have; undefined unless Elasticsearch answers in time. */
export async function countCopies(search: Search, timeoutMs: number): Promise<number | undefined> {
  const found = await search.indices
    .getSettings({ index: search.names.plans }, { signal: AbortSignal.timeout(timeoutMs) })
    .catch(() => ({}));
  const replicas = Object.values(found)[0]?.settings?.index?.number_of_replicas;
  return replicas === undefined ? undefined : Number(replicas);
}

/**
 * Whether a shard of the index has had no copy for half a minute, and none is recovering. A node that only restarts is
 * back by then.
 */
export async function isLost(search: Search, index: string): Promise<boolean> {
  const request = { index, wait_for_status: 'yellow', timeout: '30s' } as const;
  const health = await search.cluster.health(request, { ignore, requestTimeout: 40_000 });
  return health.timed_out && health.initializing_shards === 0;
}

/**
 * Removes an index's replicas to speed up writes, and marks it as `isFilling` until `addCopies` has restored them.
 * Returns false, and changes nothing, if it has no replicas, if some are missing because a node is down, or if
 * Elasticsearch adjusts their number.
 */
export async function dropCopies(search: Search, index: string): Promise<boolean> {
  const { [index]: found } = await search.indices.get({ index });
  const { number_of_replicas: replicas, auto_expand_replicas: range = 'false' } =
    found?.settings?.index ?? {};
  const copies = Number(replicas ?? 0);
  if (copies === 0 || range !== 'false') return false;
  if ((await search.cluster.health({ index })).status !== 'green') return false;
  await search.indices.putMapping({ index, _meta: { ...found?.mappings?._meta, isFilling: true, copies } });
  await search.indices.putSettings({ index, settings: { index: { auto_expand_replicas: noReplicas } } });
  return true;
}

/**
 * Gives a filled index `copies` replicas, and clears its mark `isFilling`. Returns false, and keeps the mark, while
 * Elasticsearch is still creating replicas. Replicas for which it has no node are not waited for.
 */
export async function addCopies(search: Search, index: string, copies: number): Promise<boolean> {
  // Flush first, because a new replica copies the files of the last flush, and must index all later documents again.
  await search.indices.flush({ index });
  const settings = { index: { auto_expand_replicas: null, number_of_replicas: copies } };
  await search.indices.putSettings({ index, settings });
  // Wait for pending cluster tasks, or a replica that is about to be allocated would look like one that has no node.
  const request = { index, wait_for_events: 'languid' } as const;
  const { timed_out: isBusy, initializing_shards: making } = await search.cluster.health(request, { ignore });
  if (isBusy || making > 0) return false;
  const { [index]: found } = await search.indices.getMapping({ index });
  const { isFilling, ...label } = found?.mappings._meta ?? {};
  if (isFilling === true) await search.indices.putMapping({ index, _meta: label });
  return true;
}
