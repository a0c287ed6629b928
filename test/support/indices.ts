import { elasticsearch } from './planbase.ts';

/** Sends a request directly to Elasticsearch. Throws unless the status is 2xx. */
export async function send(method: string, path: string, body?: unknown): Promise<unknown> {
  const response = await fetch(elasticsearch + path, {
    method,
    headers: { 'content-type': 'application/json' },
    ...(body !== undefined && { body: JSON.stringify(body) }),
  });
  if (!response.ok)
    throw new Error(`${method} ${path} returned ${response.status}: ${await response.text()}`);
  return response.json();
}

/** Deletes the indices that match these patterns, by name: Elasticsearch 8 and later refuse to delete by wildcard. */
export async function deleteIndices(...patterns: readonly string[]): Promise<void> {
  const found = await send('GET', `/_resolve/index/${patterns.join()}?expand_wildcards=all`);
  // By the documentation of Elasticsearch's resolve index API.
  const names = (found as { indices: { name: string }[] }).indices.map(({ name }) => name);
  if (names.length > 0) await send('DELETE', `/${names.join()}?ignore_unavailable=true`);
}

/** Reads what is needed to create an index that is searched like this one. */
export async function readDefinition(index: string) {
  // By the documentation of Elasticsearch's get index API.
  const found = (await send('GET', `/${index}`)) as Record<
    string,
    { aliases: object; mappings: object; settings: { index: { analysis?: object; similarity?: object } } }
  >;
  const { aliases, mappings, settings } = found[index] ?? {};
  const { analysis, similarity } = settings?.index ?? {};
  return { aliases, mappings, settings: { analysis, similarity } };
}

/** Changes settings of an index. Returns a function that reverts this. */
export async function setIndex(index: string, settings: Readonly<Record<string, unknown>>) {
  await send('PUT', `/${index}/_settings`, settings);
  const before = Object.fromEntries(Object.keys(settings).map((name) => [name, null]));
  return async () => {
    await send('PUT', `/${index}/_settings`, before);
  };
}

/**
 * Makes an index read-only, as Elasticsearch does if the disk exceeds the flood-stage watermark: all items of a bulk then
 * fail with 429. Returns a function that reverts this.
 */
export function blockIndex(index: string): Promise<() => Promise<void>> {
  return setIndex(index, { 'index.blocks.read_only_allow_delete': true });
}

/** Makes an index reject all documents for their content. Returns a function that reverts this. */
export function rejectIndexContent(index: string): Promise<() => Promise<void>> {
  // Every document then fails with 400 illegal_argument_exception.
  return setIndex(index, { 'index.default_pipeline': 'there-is-none' });
}

/** A document in Elasticsearch. */
export interface Document {
  readonly id: string;
  readonly routing: string;
  readonly source: Readonly<Record<string, unknown>>;
  /** If it is missing, Elasticsearch increments the version. */
  readonly version?: number;
}

/** Reads a document; undefined if it does not exist. */
export async function readDocument(
  index: string,
  id: string,
  routing: string,
): Promise<Required<Document> | undefined> {
  const response = await fetch(elasticsearch + toPath(index, { id, routing }));
  if (response.status === 404) return undefined;
  // By the documentation of Elasticsearch's get API.
  const { _version, _source } = (await response.json()) as {
    _version: number;
    _source: Document['source'];
  };
  return { id, routing, version: _version, source: _source };
}

/** Writes a document directly to an index. */
export async function writeDocument(index: string, document: Document): Promise<void> {
  await send('PUT', toPath(index, document), document.source);
}

/** Removes a document directly from an index. */
export async function removeDocument(index: string, document: Omit<Document, 'source'>): Promise<void> {
  await send('DELETE', toPath(index, document));
}

/** Returns the path of a document; a write with a version must not lower it. */
function toPath(index: string, { id, routing, version }: Omit<Document, 'source'>): string {
  const parameters = new URLSearchParams({
    routing,
    ...(version !== undefined && { version: `${version}`, version_type: 'external_gte' }),
  });
  return `/${index}/_doc/${encodeURIComponent(id)}?${parameters}`;
}

/** Returns another routing, to the same shard or to a different one. */
export async function findRouting(index: string, routing: string, same: boolean): Promise<string> {
  const shard = await findShard(index, routing);
  for (let i = 0; ; i++) {
    const other = `${routing}-other-${i}`;
    if (((await findShard(index, other)) === shard) === same) return other;
  }
}

async function findShard(index: string, routing: string): Promise<number | undefined> {
  const answer = await send('GET', `/${index}/_search_shards?routing=${encodeURIComponent(routing)}`);
  // By the documentation of Elasticsearch's search shards API: one list of copies a shard.
  return (answer as { shards: { shard: number }[][] }).shards[0]?.[0]?.shard;
}
