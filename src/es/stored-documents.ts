import { Failure } from '../lib/failure.ts';
import type { Query, Search } from './client.ts';
import { mapSearchErrors } from './search-errors.ts';

/** Default number of documents per page. */
const pageDocuments = 1_000;
/** How long the cluster keeps a scan for its next page. */
const keepAlive = '5m';

/** The location of a document: its id, and the plan by which it is routed. */
export interface Place {
  readonly id: string;
  readonly routing: string;
}

/** A document as searches see it. */
export interface Stored extends Place {
  readonly version: number;
  readonly source: Readonly<Record<string, unknown>>;
}

/** Returns whether the index exists. Throws `Failure('unavailable')`. */
export function indexExists(search: Search, index: string): Promise<boolean> {
  return mapSearchErrors(search.indices.exists({ index }));
}

/**
 * Reads the document at each place, as of the last refresh; undefined if there is none. Throws
 * `Failure('unavailable')`.
 */
export async function readStored(
  search: Search,
  index: string,
  places: readonly Place[],
): Promise<(Stored | undefined)[]> {
  if (places.length === 0) return [];
  const answer = await mapSearchErrors(
    search.mget<Stored['source']>({
      docs: places.map(({ id, routing }) => ({ _index: index, _id: id, routing })),
      realtime: false,
    }),
  );
  return answer.docs.map((doc) => {
    if ('error' in doc)
      throw new Failure('unavailable', `Elasticsearch could not read a document: ${doc.error.reason}.`);
    return doc.found ? stored(doc) : undefined;
  });
}

/** One page of a scan. */
export interface ScanPage {
  readonly documents: readonly Stored[];
  /** Number of documents in all pages. */
  readonly total: number;
}

/**
 * Reads every document that matches a query, from all shards, page by page and in no particular order, as of the last
 * refresh before the first page. Throws `Failure('unavailable')`, also after the last page if one was skipped.
 *
 * @param fields the fields of `source` to read
 * @param size maximum number of documents per page
 */
export async function* scan(
  search: Search,
  index: string,
  query: Query,
  fields: readonly string[],
  size = pageDocuments,
): AsyncGenerator<ScanPage> {
  let answer = await mapSearchErrors(
    search.search<Stored['source']>({
      index,
      query,
      scroll: keepAlive,
      size,
      sort: ['_doc'],
      version: true,
      _source: [...fields],
      track_total_hits: true,
      allow_partial_search_results: false,
    }),
  );
  try {
    // With track_total_hits the total is an object.
    const total = (answer.hits.total as { value: number }).value;
    let count = 0;
    for (;;) {
      if (answer._shards.failed > 0 || answer.timed_out) {
        throw new Failure('unavailable', 'A shard did not respond. Try again.');
      }
      const { hits } = answer.hits;
      if (hits.length === 0) break;
      count += hits.length;
      yield { documents: hits.map(stored), total };
      answer = await mapSearchErrors(
        search.scroll<Stored['source']>({ scroll_id: answer._scroll_id ?? '', scroll: keepAlive }),
      );
    }
    // If an answer is lost, the client asks again, and gets the page after the lost one.
    if (count !== total)
      throw new Failure('unavailable', `Elasticsearch returned ${count} of ${total} documents. Try again.`);
  } finally {
    // If the scroll cannot be released now, it expires by itself.
    await search.clearScroll({ scroll_id: answer._scroll_id ?? '' }).catch(() => {});
  }
}

function stored(doc: {
  readonly _id?: string | undefined;
  readonly _routing?: string | undefined;
  readonly _version?: number | undefined;
  readonly _source?: Stored['source'] | undefined;
}): Stored {
  const { _id = '', _routing = '', _version = 0, _source = {} } = doc;
  return { id: _id, routing: _routing, version: _version, source: _source };
}
