import type { Search } from '../../src/es/client.ts';
import type { Store } from '../../src/store/connection.ts';
import type { Change } from './change.ts';
import type { Sales } from './sale.ts';

export interface Engines {
  readonly store: Store;
  readonly search: Search;
  readonly searchTimeoutMs: number;
}

/** What a cache entry gets for loading its data. */
export interface Source extends Engines {
  /** Undefined for the plans of all organizations. */
  readonly org: string | undefined;
  /**
   * The IDs of the plans that have changed since the load began. `Entry.apply` has already handled them, so the load
   * must skip them.
   */
  readonly changed: Set<string>;
  /**
   * Caches where each plan is sold whose latest write may not be in the search index yet. Each such plan is then read
   * from Redis once, instead of for every county.
   */
  readonly unindexed: Sales;
  /** Aborted when nobody waits for the load anymore. */
  readonly signal: AbortSignal;
}

export type IndexSource = Omit<Source, 'changed' | 'unindexed'>;

/**
 * An entry of the in-memory cache for quotes, such as the plans of one county and year. It is loaded once, and then
 * kept current from the change stream, the log of all plan writes in Redis.
 */
export interface Entry {
  /**
   * The entry's estimated memory, without the plan data that it shares with other entries; 0 if it is empty. After the
   * load, only `apply` changes this number.
   */
  readonly bytes: number;
  /**
   * The counties or states to watch. `apply` gets the change of a plan that is in one of them now, or whose cached
   * version was sold in one of the counties.
   */
  readonly places: readonly string[];
  /** The IDs of further plans whose changes `apply` gets, wherever they are sold. */
  readonly plans?: Pick<ReadonlyMap<string, unknown>, 'has' | 'keys'>;
  /** Whether a change has left it unable to answer, so that it must be loaded again. */
  readonly isStale?: boolean;
  /** Whether the load has skipped some plans for now. A complete entry then replaces this one in the background. */
  readonly isPartial?: boolean;
  load(source: Source): Promise<void>;
  /**
   * Resolves with true if the search index has no more plans than the entry, which then need not be reloaded. Checking
   * for missing plans is enough: an entry loaded from a damaged index may lack plans, but never has a wrong one.
   * Defined only if `load` uses the index.
   */
  agreesWithIndex?(source: IndexSource): Promise<boolean>;
  /**
   * Applies a plan's change. While `load` runs, it is called for every change, not only for watched places and plans.
   */
  apply(change: Change): void;
  /** Gives up what it shares with other entries. Requests that still hold the entry can read it. */
  release?(): void;
}
