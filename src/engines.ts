import type { Search } from './es/client.ts';
import type { Store } from './store/connection.ts';

/** The clients for Redis and Elasticsearch, which hold the data of a store. */
export interface Engines {
  readonly store: Store;
  readonly search: Search;
}
