import type { Search } from '../es/client.ts';
import type { PlanCard } from '../plan/rate-card.ts';
import type { Store } from '../store/connection.ts';
import type { Sale, Sales } from './sale.ts';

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
}

/** A plan that the tail has delivered. Both properties are undefined if it is sold nowhere. */
export interface Change {
  readonly id: string;
  readonly sale: Sale | undefined;
  readonly card: PlanCard | undefined;
}

/** Something that is loaded once, and from then on kept current by the tail. */
export interface Entry {
  /** An estimate of its memory, without shared plan cards; 0 if it is empty. Once loaded, only `apply` changes it. */
  readonly bytes: number;
  load(source: Source): Promise<void>;
  /** Is also called during the load. */
  apply(change: Change): void;
  /** Gives up what it shares with other entries. Requests that still hold the entry can read it. */
  release?(): void;
}
