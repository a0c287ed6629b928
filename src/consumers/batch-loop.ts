import { IndexNotFoundError } from '../es/index-not-found.ts';
import { delay } from '../lib/delay.ts';
import { failpoint } from '../lib/failpoint.ts';
import { backoffMs, retry } from '../lib/retry.ts';
import type { ProjectionMeter } from '../metrics/projection.ts';
import type { Looks } from '../store/indexing/looks.ts';
import type { WrittenPlan } from '../store/indexing/projection.ts';
import { BatchBudget } from './batch-budget.ts';
import { type BatchBuffer, type DeliveryGroup, isAwaited } from './batch-buffer.ts';
import { Retries } from './batch-retries.ts';
import type { Lane } from './queues/topology.ts';
import { RefreshSchedule } from './refresh-schedule.ts';
import { refreshAndMark, type WriteDeps, writeBatch } from './search/write-batch.ts';
import type { StallReporter } from './stall-reporter.ts';

/*
 * The loop of a search consumer, which writes plans to the index in batches. They come from RabbitMQ messages, or are
 * claimed (leased) directly from Redis. Each lane (work queue) has its own loop: `quick` for small writes, and `bulk`
 * for large plans and backlogs.
 *
 * 1. Take a batch of waiting changes, grouped by plan, and write it in one bulk request ("bulk" for short).
 * 2. Refresh the index, and mark as searchable in Redis everything that was written before the refresh began.
 * 3. Acknowledge the messages of which all changes are done.
 *
 * Nothing is searchable before a refresh, and a refresh costs as much as many writes. So changes that arrive before the
 * next one is due are written together, and their bulk refreshes the shards that it writes to. A change that arrives
 * after a quiet time, or for which a client waits, is written at once. During a backlog, further batches are written
 * while earlier ones wait for the refresh.
 *
 * Each plan of a batch succeeds or fails independently. A plan that does not fit into the bulk returns to the buffer.
 * If an engine fails to write a plan, it is retried separately, with backoff; if the whole batch fails, the loop backs
 * off. A change that is rejected for its content goes to the retry queues in a message of its own, and finally to the
 * dead letters.
 *
 * The size of a batch adapts to the load that the engines accept. While the quick lane is in use, the bulk lane pauses
 * after each batch for as long as the batch took, to leave half of the engines' time to small writes.
 *
 * On SIGKILL, the broker redelivers all messages with unmarked changes; processing them again is idempotent. If the
 * index is missing at a refresh, everything written since the last refresh is written again.
 */
/** Maximum delay of a timer. An idle loop sleeps until a message arrives, because each wake-up takes CPU. */
const idleMs = 2_147_483_647;
/** Maximum bytes of bodies in one request of the bulk lane, so that the quick lane's requests do not wait long. */
const maxBulkLaneBytes = 1_048_576;
/** The quick lane counts as in use for this time after its newest message. */
const quickLaneMs = 2_000;

/** Dependencies of the loops of a consumer. */
export interface BatchLoopDeps extends WriteDeps {
  /** Lane → its waiting changes. */
  readonly buffers: Readonly<Record<Lane, BatchBuffer>>;
  /** For each lane, the reporter that is told when an engine's failure stalls the lane, and when that ends. */
  readonly lanePauses: Readonly<Record<Lane, StallReporter>>;
  readonly projecting: ProjectionMeter;
  /** Maximum number of plans in one batch. */
  readonly batchPlans: number;
  /** Maximum total bytes of their bodies. */
  readonly batchBytes: number;
  readonly batchLingerMs: number;
  /** Without a backlog, this is the longest time between two refreshes. During a backlog, it is the shortest. */
  readonly refreshMs: number;
  /** Time between two refreshes while no client is searching. */
  readonly idleRefreshMs: number;
  /** Tells whether anybody is reading the index. Without it, `idleRefreshMs` never applies. */
  readonly looks?: Looks | undefined;
}

/** The loop of one lane. */
export class BatchLoop {
  readonly #deps: BatchLoopDeps;
  readonly #lane: Lane;
  readonly #buffer: BatchBuffer;
  readonly #pause: StallReporter;
  readonly #signal: AbortSignal;
  readonly #budget: BatchBudget;
  readonly #schedule: RefreshSchedule;
  readonly #retries = new Retries();
  /** Rejected changes that are being forwarded to another queue. */
  readonly #forwarding = new Set<Promise<void>>();
  /** The batch that is being written. */
  #batch: readonly DeliveryGroup[] = [];
  /** The plans that have been written to the index, but are not yet marked as searchable in Redis. */
  #written: WrittenPlan[] = [];
  /** The deliveries to acknowledge once those plans are marked. */
  #unacknowledged: DeliveryGroup[] = [];
  /** Whether the bulk request that wrote those plans also refreshed the index, so that they can be marked at once. */
  #isRefreshed = false;
  /** Number of consecutive batches that failed completely. */
  #failures = 0;
  /** No batch begins before this time, because the loop is backing off or yielding to the quick lane. */
  #resumesMs = 0;
  /** Whether the latest batch consists of retries, as opposed to new changes. */
  #retriedLast = false;
  /** Whether some changes did not fit into the last batch. */
  #hasMore = false;
  /** Since when the loop has been writing without finishing any change. */
  #tryingSinceMs: number | undefined;

  constructor(deps: BatchLoopDeps, lane: Lane, signal: AbortSignal) {
    const { batchPlans, batchBytes } = deps;
    this.#deps = deps;
    this.#lane = lane;
    this.#buffer = deps.buffers[lane];
    this.#pause = deps.lanePauses[lane];
    this.#signal = signal;
    const bytes = lane === 'bulk' ? Math.min(batchBytes, maxBulkLaneBytes) : batchBytes;
    this.#budget = new BatchBudget({ plans: batchPlans, bytes });
    const { looks, idleRefreshMs } = deps;
    this.#schedule = new RefreshSchedule(deps.refreshMs, () => (looks?.isSeen === false ? idleRefreshMs : 0));
    looks?.onLook(() => this.#buffer.wake(), signal);
    signal.addEventListener('abort', () => this.#buffer.wake(), { once: true });
  }

  async run(): Promise<void> {
    while (!this.#signal.aborted || this.#unacknowledged.length > 0) {
      if (this.#isRefreshDue()) {
        await this.#refreshAndMark();
      } else {
        this.#batch = this.#signal.aborted ? [] : await this.#next();
        if (this.#batch.length > 0) await this.#write(this.#batch);
      }
    }
  }

  /** Requeues all deliveries that are not acknowledged. */
  requeue(): void {
    const groups = [...this.#batch, ...this.#unacknowledged, ...this.#retries.drain()];
    const inFlight = groups.flatMap(({ deliveries }) => deliveries);
    for (const delivery of [...inFlight, ...this.#buffer.drain()]) delivery.requeue();
  }

  /**
   * Returns the changes that this loop is about to write or mark. It leaves out plans that have been failing for
   * `patienceMs`, and returns nothing if it has finished no change for that long, because another process may succeed.
   */
  listUpcoming(patienceMs: number): DeliveryGroup[] {
    const isRecent = (sinceMs?: number) => sinceMs === undefined || performance.now() - sinceMs < patienceMs;
    if (!isRecent(this.#tryingSinceMs)) return [];
    const groups = [...this.#buffer.groups, ...this.#batch, ...this.#unacknowledged, ...this.#retries.groups];
    return groups.filter(({ failedMs }) => isRecent(failedMs));
  }

  /** Waits until all rejected changes are forwarded. */
  async untilForwarded(): Promise<void> {
    await Promise.all(this.#forwarding);
  }

  #isRefreshDue(): boolean {
    if (this.#unacknowledged.length === 0) return false;
    if (this.#signal.aborted || this.#isRefreshed || performance.now() >= this.#refreshDueMs()) return true;
    return isAwaited(this.#unacknowledged);
  }

  /** Whether the bulk of these groups should refresh the index itself, because nothing else waits for a refresh. */
  #isRefreshedByBulk(groups: readonly DeliveryGroup[]): boolean {
    if (this.#unacknowledged.length > 0 || !this.#buffer.isEmpty) return false;
    return isAwaited(groups) || performance.now() >= this.#schedule.dueMs();
  }

  /** Returns when the next refresh is due if no client waits; infinite if there is nothing to refresh. */
  #refreshDueMs(): number {
    if (this.#unacknowledged.length === 0) return Number.POSITIVE_INFINITY;
    return this.#schedule.dueMs(!this.#buffer.isEmpty);
  }

  /** Returns the next batch; empty if something else is due first. */
  async #next(): Promise<readonly DeliveryGroup[]> {
    const nowMs = performance.now();
    const refreshDueMs = this.#refreshDueMs();
    if (nowMs < this.#resumesMs) {
      await delay(Math.max(Math.min(this.#resumesMs, refreshDueMs) - nowMs, 0), this.#signal);
      return [];
    }
    // Nothing is left to write, so the loop is not stuck. This happens without any successful write if the broker has
    // taken back all the changes that were failing.
    if (this.#retries.isEmpty && this.#unacknowledged.length === 0 && this.#buffer.isEmpty)
      this.#tryingSinceMs = undefined;
    const { plans } = this.#budget.limits;
    // Alternate, so that neither retries nor new changes starve.
    this.#retriedLast = nowMs >= this.#retries.dueMs && !(this.#retriedLast && !this.#buffer.isEmpty);
    if (this.#retriedLast) return this.#retries.next(plans, this.#buffer);
    const waitMs = Math.max(Math.min(idleMs, Math.min(refreshDueMs, this.#retries.dueMs) - nowMs), 0);
    const collectUntil = this.#hasMore ? 0 : this.#schedule.dueMs();
    const taken = await retry(this.#stall, this.#signal, () =>
      this.#buffer.take(plans, { waitMs, collectUntil, lingerMs: this.#deps.batchLingerMs }),
    );
    return this.#retries.absorb(taken);
  }

  async #write(groups: readonly DeliveryGroup[]): Promise<void> {
    const { projecting } = this.#deps;
    const startedMs = performance.now();
    this.#tryingSinceMs ??= startedMs;
    const { bytes } = this.#budget.limits;
    const isRefreshing = this.#isRefreshedByBulk(groups);
    const batch = await retry(this.#stall, this.#signal, () =>
      writeBatch(this.#deps, groups, bytes, isRefreshing),
    );
    this.#isRefreshed = isRefreshing;
    if (this.#isRefreshed) this.#schedule.begin(startedMs);
    this.#batch = [];
    const unread = groups.filter(({ key }) => batch.unread.has(key));
    this.#hasMore = unread.length > 0;
    const tried = groups.filter(({ key }) => !batch.unread.has(key));
    const failed = tried.filter(({ key }) => batch.unfinished.has(key));
    const done = tried.filter(({ key }) => !batch.unfinished.has(key));
    if (!this.#retriedLast) this.#buffer.putBack(unread);
    this.#retries.record(tried, failed);
    if (batch.isTooLarge) this.#budget.shrink(batch.used);
    else if (failed.length === 0) this.#budget.grow(batch.used, performance.now() - startedMs);
    this.#backOff(batch.unfinished, done.length > 0 || failed.length === 0);
    this.#yieldToQuickLane(performance.now() - startedMs);
    const changes = done.reduce((sum, { deliveries }) => sum + deliveries.length, 0);
    if (changes > 0) projecting.recordBatch(changes, (performance.now() - startedMs) / 1_000);
    for (const group of done) {
      const reason = batch.rejected.get(group.key);
      if (reason === undefined) this.#unacknowledged.push(group);
      else this.#forward(group, reason);
    }
    this.#written = this.#written.concat(batch.written);
  }

  /** Reports the failure of an engine, and backs off if the whole batch has failed. */
  #backOff(unfinished: ReadonlyMap<string, string>, hasProgress: boolean): void {
    const [reason] = unfinished.values();
    if (reason !== undefined) this.#pause.begin(reason);
    this.#stall.end();
    this.#failures = hasProgress ? 0 : this.#failures + 1;
    this.#resumesMs = hasProgress ? 0 : performance.now() + backoffMs(this.#failures);
  }

  #yieldToQuickLane(tookMs: number): void {
    const nowMs = performance.now();
    const isInUse = nowMs - this.#deps.buffers.quick.lastAddedMs < quickLaneMs;
    if (this.#lane === 'bulk' && isInUse) this.#resumesMs = Math.max(this.#resumesMs, nowMs + tookMs);
  }

  /** Reports stalls like `#pause`, except that one success does not end a stall while other plans await a retry. */
  readonly #stall = {
    begin: (reason: string) => this.#pause.begin(reason),
    end: () => {
      if (this.#retries.isEmpty) this.#pause.end();
    },
  };

  /** Forwards rejected changes without waiting: the broker may accept no messages, which must not block the lane. */
  #forward(group: DeliveryGroup, reason: string): void {
    for (const delivery of group.deliveries) {
      const forwarded = delivery.reject(reason);
      this.#forwarding.add(forwarded);
      void forwarded.finally(() => this.#forwarding.delete(forwarded));
    }
  }

  async #refreshAndMark(): Promise<void> {
    const { projecting } = this.#deps;
    const startedMs = performance.now();
    const isMarked = await retry(this.#stall, this.#signal, async () => {
      if (!this.#isRefreshed) this.#schedule.begin(performance.now());
      this.#isRefreshed = false;
      try {
        await refreshAndMark(this.#deps, this.#written);
        return true;
      } catch (error) {
        if (error instanceof IndexNotFoundError) return false;
        throw error;
      }
    });
    const groups = this.#unacknowledged;
    const deliveries = groups.flatMap((group) => group.deliveries);
    if (isMarked) {
      this.#tryingSinceMs = undefined;
      this.#schedule.end(performance.now());
      projecting.recordRefresh((performance.now() - startedMs) / 1_000);
      projecting.recordVisible(deliveries.map(({ revision }) => revision));
      await failpoint('consumer.acknowledge', async () => {
        for (const { ack } of deliveries) ack();
      });
    } else {
      // The index was missing, so these plans must be written again. Some of the first writes may have succeeded, so
      // the plans are treated like redelivered ones.
      this.#buffer.putBack(groups.map((group) => ({ ...group, mayRepeat: true })));
    }
    this.#written = [];
    this.#unacknowledged = [];
  }
}
