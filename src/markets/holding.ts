import { Failure } from '../lib/failure.ts';
import type { Change, Engines, Entry } from './entry.ts';
import { Sales } from './sale.ts';
import { SharedCards } from './shared-cards.ts';

/** Damage to the index is repaired without a change in the stream, so an entry that it has affected must not stay. */
const lifetimeMs = 600_000;
const maxWaitingLoads = 256;
const maxAttempts = 3;
const entryOverheadBytes = 1_024;

interface Owner {
  /** Resolves once the tail has delivered all that Redis had when it was called. */
  catchUp(): Promise<unknown>;
  onLoaded(): void;
}

interface Kept {
  readonly entry: Entry;
  readonly loadedMs: number;
}

interface Load {
  readonly entry: Entry;
  readonly changed: Set<string>;
  isStale: boolean;
}

/** The entries of one organization. It loads one at a time, so a load never shares a card that another has yet to confirm. */
export class Holding {
  readonly cards = new SharedCards();
  readonly #engines: Engines;
  readonly #org: string | undefined;
  readonly #owner: Owner;
  /** The least recently used comes first. */
  readonly #kept = new Map<string, Kept>();
  readonly #waiting = new Map<string, Promise<Entry>>();
  #queue: Promise<unknown> = Promise.resolve();
  #load: Load | undefined;
  #unindexed = new Sales();

  constructor(engines: Engines, org: string | undefined, owner: Owner) {
    this.#engines = engines;
    this.#org = org;
    this.#owner = owner;
  }

  get isIdle(): boolean {
    return this.#kept.size === 0 && this.#waiting.size === 0;
  }

  get bytes(): number {
    let bytes = this.cards.bytes + this.#unindexed.bytes;
    for (const { entry } of this.#kept.values()) bytes += entryOverheadBytes + entry.bytes;
    return bytes;
  }

  find(key: string): Entry | undefined {
    const kept = this.#kept.get(key);
    if (kept === undefined) return undefined;
    this.#kept.delete(key);
    this.#kept.set(key, kept);
    return kept.entry;
  }

  /** Joins the load of this key, or queues one. Throws `Failure`. */
  load(key: string, create: () => Entry): Promise<Entry> {
    const waiting = this.#waiting.get(key);
    if (waiting !== undefined) return waiting;
    if (this.#waiting.size >= maxWaitingLoads) return Promise.reject(stillLoading());
    const loading = this.#queue
      .then(() => this.#loadUntilCurrent(key, create))
      .finally(() => {
        this.#waiting.delete(key);
        this.#owner.onLoaded();
      });
    this.#waiting.set(key, loading);
    this.#queue = loading.catch(() => {});
    return loading;
  }

  apply(change: Change): void {
    this.#unindexed.delete(change.id);
    this.#load?.changed.add(change.id);
    this.#load?.entry.apply(change);
    for (const { entry } of this.#kept.values()) entry.apply(change);
  }

  /** Drops the least recently used entry, or else what only loads need. Returns whether that has freed anything. */
  evict(): boolean {
    const [key] = this.#kept.keys();
    if (key !== undefined) this.#drop(key);
    else if (this.isIdle && this.#unindexed.bytes > 0) this.#unindexed = new Sales();
    else return false;
    return true;
  }

  expire(nowMs: number): void {
    for (const [key, { loadedMs }] of this.#kept) if (nowMs - loadedMs > lifetimeMs) this.#drop(key);
  }

  /** Drops everything, because it may be wrong. A running load starts again. */
  clear(): void {
    for (const key of this.#kept.keys()) this.#drop(key);
    this.#unindexed = new Sales();
    if (this.#load !== undefined) this.#load.isStale = true;
  }

  #drop(key: string): void {
    this.#kept.get(key)?.entry.release?.();
    this.#kept.delete(key);
  }

  async #loadUntilCurrent(key: string, create: () => Entry): Promise<Entry> {
    for (let attempt = 0; attempt < maxAttempts; attempt++) {
      const load: Load = { entry: create(), changed: new Set(), isStale: false };
      const { entry, changed } = load;
      this.#load = load;
      try {
        await entry.load({ ...this.#engines, org: this.#org, changed, unindexed: this.#unindexed });
        // What was read may be ahead of the tail, which would then take the entry back in time.
        await this.#owner.catchUp();
        if (load.isStale) continue;
        this.#kept.set(key, { entry, loadedMs: performance.now() });
        return entry;
      } finally {
        this.#load = undefined;
        if (!this.#kept.has(key)) entry.release?.();
      }
    }
    throw stillLoading();
  }
}

export const stillLoading = (): Failure =>
  new Failure('unavailable', "This county's plans are still being loaded. Retry.", { retryAfterS: 1 });
