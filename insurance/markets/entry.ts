import type { Search } from '../../src/es/client.ts';
import type { Store } from '../../src/store/connection.ts';
import type { Change } from './change.ts';
import type { Sales } from './sale.ts';

export interface Engines {
  readonly store: Store;
  readonly search: Search;
  readonly searchTimeoutMs: number;
}

/** What a load reads from. */
export interface Source extends Engines {
  /** Undefined for the plans of all organizations. */
  readonly org: string | undefined;
  /**
   * The IDs of the plans that have changed since the load began. `apply` has handled them, so the load must skip them.
   */
  readonly changed: Set<string>;
  /** Remembers where the plans that the index may lack are sold, so that each is read once and not for every county. */
  readonly unindexed: Sales;
  /** Aborted when nobody waits for the load anymore. */
  readonly signal: AbortSignal;
}

export type IndexSource = Omit<Source, 'changed' | 'unindexed'>;

/** An entry of the in-memory market cache. It is loaded once, and then kept current from the change stream. */
export interface Entry {
  /** An estimate of its memory, without shared plan cards; 0 if it is empty. Once loaded, only `apply` changes it. */
  readonly bytes: number;
  /**
   * The counties or states to watch. `apply` gets a change if its `places`, or the plan's cached card, has one of them.
   */
  readonly places: readonly string[];
  /** The IDs of further plans whose changes `apply` gets, wherever they are sold. */
  readonly plans?: Pick<ReadonlyMap<string, unknown>, 'has' | 'keys'>;
  /** Whether a change has left it unable to answer, so that it must be loaded again. */
  readonly isStale?: boolean;
  /** Whether its load has left plans for later. It is then replaced by a complete entry, whether or not anyone asks. */
  readonly isPartial?: boolean;
  load(source: Source): Promise<void>;
  /**
   * Defined only if `load` uses the search index. If the index was damaged then, the entry lacks plans, but never has a
   * wrong one. Resolves with true if the index has no more plans than the entry, which then need not be loaded again.
   */
  agreesWithIndex?(source: IndexSource): Promise<boolean>;
  /**
   * Applies a plan's change. While `load` runs, it is called for every change, not only for watched places and plans.
   */
  apply(change: Change): void;
  /** Gives up what it shares with other entries. Requests that still hold the entry can read it. */
  release?(): void;
}
