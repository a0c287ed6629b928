import type { Query, Search } from '../../es/client.ts';
import { refresh } from '../../es/refresh.ts';
import { orUnavailable } from '../../es/search-errors.ts';
import {
  indexExists,
  type Place,
  readStored,
  type ScanPage,
  type Stored,
  scan,
} from '../../es/stored-documents.ts';

/** Reads the documents of an index. All methods throw `Failure('unavailable')`, also if the index is deleted. */
export interface IndexReader {
  /** Makes everything visible that was written before. */
  refresh(): Promise<void>;
  /** Returns the document for each pair of ID and routing; undefined if there is none. */
  read(places: readonly Place[]): Promise<(Stored | undefined)[]>;
  /** Yields all documents that a query finds. */
  scan(query: Query, fields: readonly string[]): AsyncIterable<ScanPage>;
}

/**
 * Returns a reader of everything that was written to the index before. An index that does not exist has no documents.
 */
export async function openIndexReader(search: Search, index: string): Promise<IndexReader> {
  if (!(await indexExists(search, index))) return emptyIndex;
  const reader: IndexReader = {
    refresh: () => orUnavailable(refresh(search, index)),
    read: (places) => readStored(search, index, places),
    scan: (query, fields) => scan(search, index, query, fields),
  };
  // Refresh first, because the history index may not have been refreshed for a while.
  await reader.refresh();
  return reader;
}

const emptyIndex: IndexReader = {
  refresh: async () => {},
  read: async (places) => places.map(() => undefined),
  async *scan() {},
};
