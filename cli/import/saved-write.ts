/**
 * Checks whether the store still has a write of an interrupted import. Finding the write in the history is not enough,
 * because the history also keeps writes that the store has lost.
 */

import { toPlanPath } from '../../files/writes/send.ts';
import { toRevision } from '../../src/lib/entity-tag.ts';
import type { components } from '../../src/routes/generated/types.ts';
import { type Api, get } from './api.ts';

export interface SavedWrite {
  readonly objectId: string;
  /** Absent if the line did not state it, and in the positions that 1.x saved. */
  readonly org?: string | undefined;
  readonly revision: number;
}

/** Sends a GET without retries, because an import must work while the history is down. Returns undefined on failure. */
export const ask = (api: Api, path: string, signal: AbortSignal, expected: readonly number[] = []) =>
  get(api, path, signal, expected, { 'cache-control': 'no-cache' }).catch(() => undefined);

/** Returns the API for requests about the plan of a write. */
export const toApiOf = (api: Api, { org = api.org }: SavedWrite): Api => ({ ...api, org });

async function readCurrent(api: Api, write: SavedWrite, signal: AbortSignal): Promise<number | undefined> {
  const response = await ask(toApiOf(api, write), toPlanPath(write.objectId), signal);
  return response && toRevision(response.headers.get('etag'));
}

export const isCurrent = async (api: Api, write: SavedWrite, signal: AbortSignal): Promise<boolean> =>
  (await readCurrent(api, write, signal)) === write.revision;

export async function isCurrentOrAncestor(
  api: Api,
  write: SavedWrite,
  signal: AbortSignal,
): Promise<boolean> {
  const { objectId, revision } = write;
  let reached = await readCurrent(api, write, signal);
  while (reached !== undefined && reached > revision) {
    const response = await ask(
      toApiOf(api, write),
      `${toPlanPath(objectId)}/revisions?ancestorsOf=${reached}`,
      signal,
    );
    const page = (await response?.json()) as components['schemas']['RevisionPage'] | undefined;
    if (page?.items[0]?.revision !== reached) return false;
    // Follow only `base`, the link to the previous revision. `copyOf` links to a lost write that the `recover` command
    // has restored, which does not prove that the import's other writes are still stored.
    for (const item of page.items)
      if (item.revision === reached && item.revision > revision) reached = item.base;
  }
  return reached === revision;
}
