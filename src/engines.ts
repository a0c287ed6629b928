import type { Search } from './es/client.ts';
import type { Store } from './store/connection.ts';

/** The engines that have the data of a store. */
export interface Engines {
  readonly store: Store;
  readonly search: Search;
}
