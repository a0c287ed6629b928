import type { Search } from '../client.ts';

const askEveryMs = 250;
/** If a node does not answer, a search counts as running for this long after it was last seen. */
const unseenMs = 10_000;

/** Resolves when no node works on the search with this `X-Opaque-Id` anymore. Never rejects. */
export async function untilEnded(search: Search, opaqueId: string): Promise<void> {
  let seenAtMs = performance.now();
  while (performance.now() < seenAtMs + unseenMs) {
    const isRunning = await findTask(search, opaqueId).catch(() => undefined);
    if (isRunning === false) return;
    if (isRunning) seenAtMs = performance.now();
    await Bun.sleep(askEveryMs);
  }
}

/** Returns whether any node is running the search; undefined if none reports it, but some did not answer. */
async function findTask(search: Search, opaqueId: string): Promise<boolean | undefined> {
  const request = { actions: 'indices:data/read/search*', timeout: '4s' };
  const { nodes = {}, node_failures = [] } = await search.tasks.list(request);
  const tasks = Object.values(nodes).flatMap((node) => Object.values(node.tasks));
  if (tasks.some(({ headers }) => headers['X-Opaque-Id'] === opaqueId)) return true;
  return node_failures.length > 0 ? undefined : false;
}
