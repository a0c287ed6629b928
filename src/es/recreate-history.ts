import type { Search } from './client.ts';
import { ensureHistory } from './history-index.ts';
import { refresh } from './refresh.ts';

/** Copying gets a whole hour, because the history may have millions of revisions. */
const copyTimeoutMs = 3_600_000;

/**
 * Creates the store's history index, unless it exists. If Elasticsearch has created it automatically on a write, it
 * lacks the mapping, and is created again. A temporary index keeps its documents meanwhile. After a SIGKILL, the next
 * call continues.
 */
export async function recreateHistory(search: Search, store: string, isAutomatic: boolean): Promise<void> {
  const { history } = search.names;
  const kept = `${history}-kept`;
  if (isAutomatic) {
    await ensureHistory(search, store, kept);
    await copy(search, history, kept);
    await search.indices.delete({ index: history });
  }
  await ensureHistory(search, store);
  if (!(await search.indices.exists({ index: kept }))) return;
  await copy(search, kept, history);
  await search.indices.delete({ index: kept });
}

/** Copies the documents that the other index lacks. */
async function copy(search: Search, from: string, to: string): Promise<void> {
  await refresh(search, from);
  const { failures = [] } = await search.reindex(
    { source: { index: from }, dest: { index: to, op_type: 'create' }, conflicts: 'proceed' },
    { requestTimeout: copyTimeoutMs, maxRetries: 0 },
  );
  const [first] = failures;
  if (first !== undefined) throw new Error(`${from} was not copied to ${to}: ${first.cause.reason}`);
}
