import type { Search } from './client.ts';

/** So one node may be lost. Operators can change it for an index, and the next one gets as many. */
export const defaultCopies = 1;

/** Elasticsearch answers a wait that was in vain with this status before version 8. */
const ignore = [408];

/**
 * As `auto_expand_replicas`, this value removes the replicas and shows that they were removed, in one request. So they
 * come back even if that request arrives late, after the label `isFilling` is gone.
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
 * Makes an index count as being filled again, without replicas until `addCopies`. Returns false, and changes nothing,
 * if it has none, if some are missing because a node is down, or if Elasticsearch adjusts their number.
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
 * Ends the filling of an index: it gets so many copies. Returns false while Elasticsearch still makes those for which it
 * has nodes.
 */
export async function addCopies(search: Search, index: string, copies: number): Promise<boolean> {
  // Elasticsearch copies the files of the last flush, and indexes all later documents again.
  await search.indices.flush({ index });
  const settings = { index: { auto_expand_replicas: null, number_of_replicas: copies } };
  await search.indices.putSettings({ index, settings });
  // Before pending events, a copy whose turn has not come yet would count as impossible.
  const request = { index, wait_for_events: 'languid' } as const;
  const { timed_out: isBusy, initializing_shards: making } = await search.cluster.health(request, { ignore });
  if (isBusy || making > 0) return false;
  const { [index]: found } = await search.indices.getMapping({ index });
  const { isFilling, ...label } = found?.mappings._meta ?? {};
  if (isFilling === true) await search.indices.putMapping({ index, _meta: label });
  return true;
}
