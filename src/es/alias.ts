import type { Search } from './client.ts';

/**
 * Moves the alias from the indices `from` to the index `to`, in one request, so that a search always reads exactly one
 * of them. Until the move is answered, different nodes may read different ones. Elasticsearch applies all actions or
 * none: throws unless all of these indices exist.
 */
export async function moveAlias(search: Search, from: readonly string[], to: string): Promise<void> {
  const alias = search.names.plans;
  await search.indices.updateAliases({
    actions: [
      ...from.filter((index) => index !== to).map((index) => ({ remove: { index, alias } })),
      { add: { index: to, alias } },
    ],
  });
}

/**
 * Abandons a rebuild in one request: points the alias to the `live` index again, and deletes the `next` index, to which
 * the alias may have moved already. Throws unless `live` exists.
 */
export async function dropNext(search: Search, live: string, next: string): Promise<void> {
  const alias = search.names.plans;
  const exists = await search.indices.exists({ index: next });
  await search.indices.updateAliases({
    actions: [{ add: { index: live, alias } }, ...(exists ? [{ remove_index: { index: next } }] : [])],
  });
}

/** Deletes a generation (one physical search index), if it exists. */
export async function dropGeneration(search: Search, index: string): Promise<void> {
  await search.indices.delete({ index }, { ignore: [404] });
}
