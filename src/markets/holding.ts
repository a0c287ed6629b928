import { Failure } from '../lib/failure.ts';
import type { Change, Engines, Entry } from './entry.ts';
import { Sales } from './sale.ts';
import { SharedCards } from './shared-cards.ts';

/** Damage to the index is repaired without a change in the stream, so an entry that it has affected must not stay. */
const lifetimeMs = 600_000;
const maxWaitingLoads = 256;
const maxAttempts = 3;
const entryOverheadBytes = 1_024;
/** Anybody can ask for counties and years without plans, and every change visits every entry. */
const maxEmptyEntries = 256;

/** Each lane loads one entry at a time. A state takes a second or so, for which no county waits. */
export type Lane = 'counties' | 'states';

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

/** The entries of one organization. Only one lane shares cards, so no load uses a card that another has yet to confirm. */
export class Holding {
  readonly cards = new SharedCards();
  readonly #engines: Engines;
  readonly #org: string | undefined;
  readonly #owner: Owner;
  /** The least recently used comes first. */
  readonly #kept = new Map<string, Kept>();
  readonly #waiting = new Map<string, Promise<Entry>>();
  readonly #queues = new Map<Lane, Promise<unknown>>();
  readonly #loads = new Set<Load>();
  /** The sum of the kept entries, because every change of any organization asks for it. */
  #keptBytes = 0;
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
    return this.cards.bytes + this.#unindexed.bytes + this.#keptBytes;
  }

  find(key: string): Entry | undefined {
    const kept = this.#kept.get(key);
    if (kept === undefined) return undefined;
    this.#kept.delete(key);
    this.#kept.set(key, kept);
    return kept.entry;
  }

  /** Joins the load of this key, or queues one. Throws `Failure`. */
  load(key: string, create: () => Entry, lane: Lane): Promise<Entry> {
    const waiting = this.#waiting.get(key);
    if (waiting !== undefined) return waiting;
    if (this.#waiting.size >= maxWaitingLoads) return Promise.reject(stillLoading());
    const loading = (this.#queues.get(lane) ?? Promise.resolve())
      .then(() => this.#loadUntilCurrent(key, create))
      .finally(() => {
        this.#waiting.delete(key);
        this.#owner.onLoaded();
      });
    this.#waiting.set(key, loading);
    this.#queues.set(
      lane,
      loading.catch(() => {}),
    );
    return loading;
  }

  apply(change: Change): void {
    this.#unindexed.noteChange(change.id);
    for (const { entry, changed } of this.#loads) {
      changed.add(change.id);
      entry.apply(change);
    }
    for (const { entry } of this.#kept.values()) {
      const before = entry.bytes;
      entry.apply(change);
      this.#keptBytes += entry.bytes - before;
    }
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
    // A change that threw may have been counted in part.
    this.#keptBytes = 0;
    for (const load of this.#loads) load.isStale = true;
  }

  #keep(key: string, entry: Entry): void {
    this.#kept.set(key, { entry, loadedMs: performance.now() });
    this.#keptBytes += entryOverheadBytes + entry.bytes;
    if (entry.bytes > 0) return;
    const empty = [...this.#kept].filter(([, kept]) => kept.entry.bytes === 0);
    for (const [oldKey] of empty.slice(0, -maxEmptyEntries)) this.#drop(oldKey);
  }

  #drop(key: string): void {
    const entry = this.#kept.get(key)?.entry;
    if (entry === undefined) return;
    entry.release?.();
    this.#kept.delete(key);
    this.#keptBytes -= entryOverheadBytes + entry.bytes;
  }

  async #loadUntilCurrent(key: string, create: () => Entry): Promise<Entry> {
    for (let attempt = 0; attempt < maxAttempts; attempt++) {
      const load: Load = { entry: create(), changed: new Set(), isStale: false };
      const { entry, changed } = load;
      this.#loads.add(load);
      try {
        await entry.load({ ...this.#engines, org: this.#org, changed, unindexed: this.#unindexed });
        // What was read may be ahead of the tail, which would then take the entry back in time.
        await this.#owner.catchUp();
        if (load.isStale) continue;
        this.#keep(key, entry);
        return entry;
      } finally {
        this.#loads.delete(load);
        if (!this.#kept.has(key)) entry.release?.();
      }
    }
    throw stillLoading();
  }
}

export const stillLoading = (): Failure =>
  new Failure('unavailable', 'The plans are still being loaded. Retry.', { retryAfterS: 1 });
