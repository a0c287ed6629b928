import { setImmediate } from 'node:timers/promises';
import { toId } from '../../src/keys.ts';
import { Failure } from '../../src/lib/failure.ts';
import type { Follower } from '../../src/store/cache/follower.ts';
import type { Recent } from '../../src/store/cache/recent.ts';
import type { StreamEntry } from '../../src/store/feed/stream.ts';
import { type MarketState, readMarketState } from '../../src/store/markets.ts';
import { checkChangeToken } from '../../src/store/reads.ts';
import { Change } from './change.ts';
import type { Engines } from './entry.ts';
import { Holding, maxUnusedMs } from './holding.ts';
import { type Asker, MarketReader } from './market-reader.ts';
import type { PlanVersion } from './shared-cards.ts';

/*
 * The markets (plans by place and year) that an API process caches in memory. The change stream is the log of all plan
 * writes in Redis, and the "tail" is this process's reader of it.
 *
 * Every cache entry shows the plans as they were at the tail's position. A load registers with the tail first, then
 * reads, and ends only when the tail has caught up with what it read. After that, the tail changes single plans in
 * place.
 *
 * Before the cache answers, Redis is asked for the organization's newest change, and the tail must reach it. A check is
 * reused for `checkEveryMs`, provided that it covers the caller's `Change-Token` and this process's own writes. So
 * without Redis, or with a stalled tail, there is no answer rather than an old one.
 *
 * Everything is dropped when the tail is lost (a gap, a failover, a restore) or the search index has been replaced.
 */

const maxBytesAtOnce = 128 * 1024;
const checkEveryMs = 100;
const maxTailWaitMs = 5_000;
const sweepEveryMs = 10_000;

interface Tenant {
  readonly org: string | undefined;
  readonly holding: Holding;
  /** What Redis answered to the last check, and when that was sent. */
  state: MarketState | undefined;
  checkedMs: number;
  usedMs: number;
  /** The next answer must include the declarations (market data such as ZIP codes) up to this sequence number. */
  declared: number;
}

export class Markets implements Follower {
  readonly #engines: Engines;
  readonly maxBytes: number;
  /** The key `undefined` stands for the plans of all organizations, which admins can list. */
  readonly #tenants = new Map<string | undefined, Tenant>();
  /** The revision up to which changes are applied. Undefined while the tail is lost. */
  #position: number | undefined;
  readonly #waiters = new Set<() => void>();
  readonly #prepared = new WeakMap<StreamEntry, Change>();
  #sweptMs = 0;
  loads = 0;
  evictions = 0;

  constructor(engines: Engines, maxBytes: number) {
    this.#engines = engines;
    this.maxBytes = maxBytes;
  }

  get bytes(): number {
    let bytes = 0;
    for (const { holding } of this.#tenants.values()) bytes += holding.bytes;
    return bytes;
  }

  /**
   * Returns a reader whose answers include every write up to `token`, the change token that a write has returned.
   *
   * @param acquireSlot is called when the reader must wait for data that is not in memory, and counts the request
   *   toward the concurrency limit meanwhile. Omit it if the request is already counted. `isLoad` says whether the wait
   *   also counts toward the rate limit. It is false for a wait for rarely quoted versions of plans, which are loaded
   *   in the background anyway. Those include the versions for members of Native American tribes, so counting that
   *   wait would single out their quotes.
   * @throws {Failure} `unavailable`, or `malformed-parameter` for a token that no write has returned
   */
  async open(
    org: string,
    token: string | undefined,
    asker: Asker,
    acquireSlot?: (isLoad: boolean) => Disposable,
  ): Promise<MarketReader> {
    const tenant = this.#useTenant(org);
    let { state } = tenant;
    if (
      state === undefined ||
      performance.now() - tenant.checkedMs >= checkEveryMs ||
      Math.max(Number(token ?? 0), tenant.declared) > state.number ||
      this.#engines.store.cache?.isBehind
    ) {
      state = await this.#check(tenant);
      if (Number(token ?? 0) > state.number) await checkChangeToken(this.#engines.store, token);
    }
    return new MarketReader({
      holding: tenant.holding,
      declarations: state.declarations,
      asker,
      acquireSlot,
    });
  }

  /** Like `open`, but the answers include every write so far. They are therefore never older than the search index. */
  async openLatest(
    org: string | undefined,
    asker: Asker,
    acquireSlot?: (isLoad: boolean) => Disposable,
  ): Promise<MarketReader> {
    const tenant = this.#useTenant(org);
    const { declarations } = await this.#check(tenant);
    return new MarketReader({ holding: tenant.holding, declarations, asker, acquireSlot });
  }

  /** Makes the next answer include the declarations up to this token. */
  noteDeclaration(org: string, token: string): void {
    const tenant = this.#tenants.get(org);
    if (tenant !== undefined) tenant.declared = Math.max(tenant.declared, Number(token));
  }

  reset(): void {
    this.#position = undefined;
    for (const tenant of this.#tenants.values()) {
      tenant.holding.clear();
      tenant.checkedMs = Number.NEGATIVE_INFINITY;
      tenant.declared = 0;
    }
  }

  restart({ position }: Recent): void {
    // Loads that began while the tail was lost have missed changes.
    this.reset();
    this.#advance(position);
  }

  /**
   * Parses a very large plan ahead of `apply`, over several turns of the event loop, so that it does not block
   * requests. It uses `setImmediate`, because `nextTurn` would queue the tail behind the requests' calculations.
   */
  prepare(entry: StreamEntry): Promise<void> | undefined {
    if (entry.bytes <= maxBytesAtOnce || this.#listHoldings(entry).length === 0) return undefined;
    const read = async () => {
      await setImmediate();
      const version = toVersion(entry);
      await setImmediate();
      this.#prepared.set(entry, toChange(entry, version));
      await setImmediate();
    };
    // Ignore an error here: `apply` runs into it again, and logs it.
    return read().catch(() => {});
  }

  apply(entry: StreamEntry): void {
    // A transaction may have changed a declaration along with its plans.
    if (entry.statedByClient?.changeSet !== undefined) this.noteDeclaration(entry.org, `${entry.revision}`);
    const holdings = this.#listHoldings(entry);
    if (holdings.length > 0) {
      try {
        const change = this.#prepared.get(entry) ?? toChange(entry, toVersion(entry));
        // Delete explicitly: the change feed still references the entry, so the WeakMap would not free the change.
        this.#prepared.delete(entry);
        for (const holding of holdings) holding.apply(change);
      } catch (error) {
        // One damaged plan must not stop the tail, which the cache and the feed need, too.
        this.#engines.store.logger.error({ err: error, plan: entry.plan }, 'markets dropped');
        for (const holding of holdings) holding.clear();
      }
      this.#trim();
    }
    this.#advance(entry.revision);
  }

  confirm(nowMs: number): void {
    if (nowMs - this.#sweptMs < sweepEveryMs) return;
    this.#sweptMs = nowMs;
    for (const { org, holding, usedMs } of this.#tenants.values()) {
      holding.expire(nowMs);
      if (holding.isIdle && nowMs - usedMs > maxUnusedMs) this.#tenants.delete(org);
    }
  }

  #listHoldings({ org }: StreamEntry): Holding[] {
    return [org, undefined]
      .flatMap((each) => this.#tenants.get(each)?.holding ?? [])
      .filter((holding) => !holding.isIdle || holding.bytes > 0);
  }

  #useTenant(org: string | undefined): Tenant {
    const tenant = this.#tenants.get(org) ?? this.#addTenant(org);
    tenant.usedMs = performance.now();
    return tenant;
  }

  #addTenant(org: string | undefined): Tenant {
    const holding = new Holding(this.#engines, org, {
      catchUp: () => this.#check(tenant),
      onLoaded: () => {
        this.loads += 1;
        this.#trim();
      },
    });
    const tenant: Tenant = { org, holding, state: undefined, checkedMs: 0, usedMs: 0, declared: 0 };
    this.#tenants.set(org, tenant);
    return tenant;
  }

  async #check(tenant: Tenant): Promise<MarketState> {
    const sentMs = performance.now();
    const position = this.#position ?? 0;
    const state = await readMarketState(this.#engines.store, tenant.org);
    // If Redis is behind this process, it has lost writes. Refuse to answer until the tail notices and resets.
    if (state.head < position) throw notCurrent();
    await this.#untilDelivered(state.newestChange);
    if (sentMs < tenant.checkedMs) return state;
    if (tenant.state !== undefined && tenant.state.epoch !== state.epoch) tenant.holding.clear();
    tenant.state = state;
    tenant.checkedMs = sentMs;
    return state;
  }

  async #untilDelivered(revision: number): Promise<void> {
    const isDelivered = () => this.#position !== undefined && this.#position >= revision;
    if (isDelivered()) return;
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    const waiter = () => {
      if (isDelivered()) resolve();
    };
    const timer = setTimeout(() => reject(notCurrent()), maxTailWaitMs);
    this.#waiters.add(waiter);
    try {
      await promise;
    } finally {
      clearTimeout(timer);
      this.#waiters.delete(waiter);
    }
  }

  #advance(position: number): void {
    this.#position = position;
    for (const waiter of this.#waiters) waiter();
  }

  /** Takes memory from the organization that has the most, so that none can push out a smaller one. */
  #trim(): void {
    while (this.bytes > this.maxBytes) {
      let largest: Holding | undefined;
      let most = 0;
      for (const { holding } of this.#tenants.values()) {
        const { bytes } = holding;
        if (bytes > most) [largest, most] = [holding, bytes];
      }
      // If the organization has nothing to evict, its memory belongs to a running load, and is trimmed when that ends.
      if (largest === undefined || !largest.evict()) return;
      this.evictions += 1;
    }
  }
}

const toVersion = ({ body, revision }: StreamEntry): PlanVersion | undefined =>
  body === undefined ? undefined : { plan: JSON.parse(body), revision };

const notCurrent = (): Failure =>
  new Failure('unavailable', 'A recent write that the response must include is not visible yet. Retry.', {
    retryAfterS: 1,
  });

/** The stream has a plan's key, but rate cards are kept by ID. */
const toChange = ({ plan }: StreamEntry, version: ReturnType<typeof toVersion>) =>
  new Change(toId(plan), version);
