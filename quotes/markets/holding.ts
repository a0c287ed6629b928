/**
 * Caches one organization's data for quotes. An "entry" is one cached item, such as the plans of a county and year.
 * Entries are kept current from the change stream, the log of all plan writes in Redis.
 */
import { setTimeout } from 'node:timers/promises';
import { toReason } from '../../src/lib/error-reason.ts';
import { listSoldCounties } from '../../src/plan/rates/stated-rates.ts';
import type { Change } from './change.ts';
import type { Engines, Entry } from './entry.ts';
import { type Demand, LoadQueue, stillLoading } from './load-queue.ts';
import { Sales } from './sale.ts';
import { SharedCards } from './shared-cards.ts';
import { Watchers } from './watchers.ts';

/**
 * How long an entry that was loaded from the search index is trusted. The index may have been damaged at the time, and
 * its repair does not show in the change stream. So the first use after this time starts a "review": the entry is
 * compared with the index, and reloaded if it lacks plans. The reload reuses the plans that are in memory. The old
 * entry keeps answering during the review, and also if the index is unavailable.
 */
const trustIndexMs = 600_000;
/** The delay before a review starts, so that the request that triggered it can finish first. */
const reviewAfterMs = 250;
const retryReviewMs = 10_000;
/** An unused entry expires after this time, which outlasts a long weekend. `evict` bounds the memory meanwhile. */
export const maxUnusedMs = 4 * 86_400_000;
/** For this long after a signed-in caller's use, an entry is evicted only if no unprotected entry is left. */
const protectMs = 600_000;
const maxAttempts = 3;
const entryOverheadBytes = 1_024;
/** Limits the empty entries. Anybody can ask for counties and years without plans, which would push out useful ones. */
const maxEmptyEntries = 256;

/**
 * Names a queue that loads one entry at a time. Loading a state takes about a second, so states have their own queue,
 * and do not delay counties. Declarations (uploaded data such as ZIP codes and drug lists) have their own because they
 * need only Redis, and must not wait for a hanging index.
 */
export type Lane = 'counties' | 'states' | 'declarations';

/** How an entry is loaded. */
export interface Recipe {
  readonly key: string;
  readonly lane: Lane;
  /** @param isReview whether the new entry replaces a cached one. It must then load all plans, and postpone none */
  create(isReview: boolean): Entry;
}

interface Owner {
  /** Resolves once this process has applied all changes that Redis had at the time of the call. */
  catchUp(): Promise<unknown>;
  onLoaded(): void;
}

interface Kept {
  readonly entry: Entry;
  readonly recipe: Recipe;
  /** After this time, the next use of the entry starts a review (see `trustIndexMs`). */
  reviewAtMs: number;
  review: Promise<void> | undefined;
  usedMs: number;
  protectedUntilMs: number;
}

interface Load {
  readonly entry: Entry;
  readonly changed: Set<string>;
  isStale: boolean;
}

/**
 * The cache of one organization. `cards` holds each plan's data for quoting, shared among counties. Only the `counties`
 * lane uses it, one load at a time. So no load reuses a card from another load that has not caught up with the change
 * stream yet.
 */
export class Holding {
  readonly cards = new SharedCards();
  readonly #engines: Engines;
  readonly #org: string | undefined;
  readonly #owner: Owner;
  /** The least recently used comes first. */
  readonly #kept = new Map<string, Kept>();
  readonly #queues = {
    counties: new LoadQueue<Entry>(),
    states: new LoadQueue<Entry>(),
    declarations: new LoadQueue<Entry>(),
  };
  #watchers = new Watchers();
  readonly #loads = new Set<Load>();
  /** The total size of the cached entries. It is a running sum, because every change of any organization reads it. */
  #keptBytes = 0;
  #unindexed = new Sales();

  constructor(engines: Engines, org: string | undefined, owner: Owner) {
    this.#engines = engines;
    this.#org = org;
    this.#owner = owner;
  }

  get isIdle(): boolean {
    return this.#kept.size === 0 && Object.values(this.#queues).every(({ isIdle }) => isIdle);
  }

  get bytes(): number {
    return this.cards.bytes + this.#unindexed.bytes + this.#watchers.bytes + this.#keptBytes;
  }

  find(key: string, isAnonymous: boolean): Entry | undefined {
    const kept = this.#kept.get(key);
    if (kept === undefined || kept.entry.isStale) {
      this.#drop(key);
      return undefined;
    }
    const nowMs = performance.now();
    if (nowMs > kept.reviewAtMs) void this.#startReview(kept);
    this.#kept.delete(key);
    this.#kept.set(key, kept);
    kept.usedMs = nowMs;
    if (!isAnonymous) kept.protectedUntilMs = nowMs + protectMs;
    return kept.entry;
  }

  /** Returns the kept entries of a county, without counting that as a use. */
  listIn(county: string): Entry[] {
    return this.#watchers.listAt(county).filter(({ isStale }) => !isStale);
  }

  /** Joins the load of this key, or queues one. Throws `Failure`. */
  load(recipe: Recipe, waiter: Demand): Promise<Entry> {
    const { key, lane } = recipe;
    const work = async (demand: Demand) =>
      // Check the cache again: an earlier load of this key may have completed just as it was aborted.
      this.find(key, demand.isAnonymous) ?? (await this.#loadUntilCurrent(recipe, false, demand));
    return this.#queues[lane].run(key, work, waiter);
  }

  /** Waits for the review that completes a partial entry, without hastening it. Throws `Failure`. */
  async untilComplete(key: string): Promise<void> {
    const kept = this.#kept.get(key);
    if (kept?.entry.isPartial) await this.#startReview(kept);
  }

  apply(change: Change): void {
    this.#unindexed.noteChange(change.id);
    const formerPlaces = listSoldCounties({ premiums: this.cards.get(change.id)?.rates ?? [] });
    for (const { entry, changed } of this.#loads) {
      changed.add(change.id);
      entry.apply(change);
    }
    this.#keptBytes += this.#watchers.apply(change, formerPlaces);
  }

  /**
   * Evicts one entry. If there is none, and no load is under way, it drops the cache of plans that the search index may
   * lack, which only loads need. Returns whether that has freed anything.
   */
  evict(): boolean {
    const key = findLeastNeeded(this.#kept);
    if (key !== undefined) this.#drop(key);
    else if (this.isIdle && this.#unindexed.bytes > 0) this.#unindexed = new Sales();
    else return false;
    return true;
  }

  expire(nowMs: number): void {
    for (const [key, { usedMs }] of this.#kept) {
      if (nowMs - usedMs <= maxUnusedMs) return;
      this.#drop(key);
    }
  }

  /** Drops everything, because it may be wrong. A running load starts again. */
  clear(): void {
    for (const key of this.#kept.keys()) this.#drop(key);
    this.#unindexed = new Sales();
    // Reset the bookkeeping, too, because an `apply` that threw may have left it half updated.
    this.#keptBytes = 0;
    this.#watchers = new Watchers();
    for (const load of this.#loads) load.isStale = true;
  }

  #keep(recipe: Recipe, entry: Entry, isAnonymous: boolean): void {
    const { key } = recipe;
    const nowMs = performance.now();
    const protectedUntilMs = isAnonymous ? (this.#kept.get(key)?.protectedUntilMs ?? 0) : nowMs + protectMs;
    const reviewAtMs = entry.agreesWithIndex ? nowMs + trustIndexMs : Number.POSITIVE_INFINITY;
    const kept = { entry, recipe, reviewAtMs, review: undefined, usedMs: nowMs, protectedUntilMs };
    this.#drop(key);
    this.#kept.set(key, kept);
    if (entry.isPartial) void this.#startReview(kept);
    this.#keptBytes += entryOverheadBytes + entry.bytes;
    this.#watchers.add(entry);
    if (entry.bytes > 0) return;
    const empty = [...this.#kept].filter(([, kept]) => kept.entry.bytes === 0);
    const surplus = empty.length > maxEmptyEntries ? findLeastNeeded(empty) : undefined;
    if (surplus !== undefined) this.#drop(surplus);
  }

  #drop(key: string): void {
    const entry = this.#kept.get(key)?.entry;
    if (entry === undefined) return;
    entry.release?.();
    this.#kept.delete(key);
    this.#watchers.delete(entry);
    this.#keptBytes -= entryOverheadBytes + entry.bytes;
  }

  /** Starts a review of an entry, or returns the one that is running. The promise need not be awaited. */
  #startReview(kept: Kept): Promise<void> {
    if (kept.review !== undefined) return kept.review;
    const review = this.#review(kept).finally(() => {
      kept.review = undefined;
    });
    review.catch((error) => {
      kept.reviewAtMs = performance.now() + retryReviewMs;
      this.#engines.store.logger.debug({ reason: toReason(error) }, 'market not reviewed');
    });
    kept.review = review;
    return review;
  }

  async #review(kept: Kept): Promise<void> {
    const { entry, recipe } = kept;
    const isKept = () => this.#kept.get(recipe.key) === kept;
    const work = async (demand: Demand) => {
      const source = { ...this.#engines, org: this.#org, signal: demand.signal };
      const isSound = !isKept() || (!entry.isPartial && (await entry.agreesWithIndex?.(source)));
      if (!isSound) return this.#loadUntilCurrent(recipe, true, demand);
      kept.reviewAtMs = performance.now() + trustIndexMs;
      return entry;
    };
    await setTimeout(reviewAfterMs, undefined, { ref: false });
    // Queue the review as anonymous, so that loads for signed-in callers go first.
    const nobody = { signal: new AbortController().signal, isAnonymous: true };
    await this.#queues[recipe.lane].run(`review ${recipe.key}`, work, nobody);
  }

  async #loadUntilCurrent(recipe: Recipe, isReview: boolean, demand: Demand): Promise<Entry> {
    const { key } = recipe;
    const { signal } = demand;
    using _loaded = { [Symbol.dispose]: () => this.#owner.onLoaded() };
    for (let attempt = 0; attempt < maxAttempts; attempt++) {
      const load: Load = { entry: recipe.create(isReview), changed: new Set(), isStale: false };
      const { entry, changed } = load;
      this.#loads.add(load);
      try {
        await entry.load({ ...this.#engines, org: this.#org, changed, unindexed: this.#unindexed, signal });
        // The load may have read plans that are newer than this process's position in the change stream. Catch up
        // before the entry is used, or older changes would take it back in time.
        await this.#owner.catchUp();
        if (load.isStale || entry.isStale) continue;
        this.#keep(recipe, entry, demand.isAnonymous);
        return entry;
      } finally {
        this.#loads.delete(load);
        if (this.#kept.get(key)?.entry !== entry) entry.release?.();
      }
    }
    throw stillLoading();
  }
}

/** Returns the key of the first entry that no signed-in caller has used lately, or else of the first. */
function findLeastNeeded(entries: Iterable<readonly [string, Kept]>): string | undefined {
  const nowMs = performance.now();
  let first: string | undefined;
  for (const [key, { protectedUntilMs }] of entries) {
    if (protectedUntilMs < nowMs) return key;
    first ??= key;
  }
  return first;
}
