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
  /** The plans that the tail has delivered since the load began. The entry has those already; the load must skip them. */
  readonly changed: Set<string>;
  /** Remembers where the plans that the index may lack are sold, so that each is read once and not for every county. */
  readonly unindexed: Sales;
  /** Aborted when nobody waits for the load anymore. */
  readonly signal: AbortSignal;
}

export type IndexSource = Omit<Source, 'changed' | 'unindexed'>;

/** Something that is loaded once, and from then on kept current by the tail. */
export interface Entry {
  /** An estimate of its memory, without shared plan cards; 0 if it is empty. Once loaded, only `apply` changes it. */
  readonly bytes: number;
  /** `apply` gets the changes of plans that have one of these among their `Change.places`, or in their shared card. */
  readonly places: readonly string[];
  /** It also gets those of these plans, by id. */
  readonly plans?: Pick<ReadonlyMap<string, unknown>, 'has' | 'keys'>;
  /** Whether a change has left it unable to answer, so that it must be loaded again. */
  readonly isStale?: boolean;
  /** Whether its load has left plans for later. It is then replaced by a complete entry, whether or not anyone asks. */
  readonly isPartial?: boolean;
  load(source: Source): Promise<void>;
  /**
   * Only for an entry whose load searches the index. If that was damaged, the entry lacks plans, but never has a wrong one.
   * Resolves with true if the index has no more than the entry, which then need not be loaded again.
   */
  agreesWithIndex?(source: IndexSource): Promise<boolean>;
  /** During the load, it gets every change. */
  apply(change: Change): void;
  /** Gives up what it shares with other entries. Requests that still hold the entry can read it. */
  release?(): void;
}
