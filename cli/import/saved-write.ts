/**
 * Checks whether the store still has a write of an interrupted import. Finding the write in the history is not enough,
 * because the history also keeps writes that the store has lost.
 */

import { toPlanPath } from '../../src/client/writes/send.ts';
import { toRevision } from '../../src/lib/entity-tag.ts';
import type { components } from '../../src/routes/generated/types.ts';
import { type Api, get } from './api.ts';

export interface SavedWrite {
  readonly objectId: string;
  readonly revision: number;
}

/** Sends a GET without retries, because an import must work while the history is down. Returns undefined on failure. */
export const ask = (api: Api, path: string, signal: AbortSignal, expected: readonly number[] = []) =>
  get(api, path, signal, expected, { 'cache-control': 'no-cache' }).catch(() => undefined);

async function readCurrent(api: Api, objectId: string, signal: AbortSignal): Promise<number | undefined> {
  const response = await ask(api, toPlanPath(objectId), signal);
  return response && toRevision(response.headers.get('etag'));
}

export const isCurrent = async (api: Api, write: SavedWrite, signal: AbortSignal): Promise<boolean> =>
  (await readCurrent(api, write.objectId, signal)) === write.revision;

export async function isCurrentOrAncestor(
  api: Api,
  { objectId, revision }: SavedWrite,
  signal: AbortSignal,
): Promise<boolean> {
  let reached = await readCurrent(api, objectId, signal);
  while (reached !== undefined && reached > revision) {
    const response = await ask(api, `${toPlanPath(objectId)}/revisions?ancestorsOf=${reached}`, signal);
    const page = (await response?.json()) as components['schemas']['RevisionPage'] | undefined;
    if (page?.items[0]?.revision !== reached) return false;
    // Follow only `base`, the link to the previous revision. `copyOf` links to a lost write that the `recover` command
    // has restored, which does not prove that the import's other writes are still stored.
    for (const item of page.items)
      if (item.revision === reached && item.revision > revision) reached = item.base;
  }
  return reached === revision;
}
