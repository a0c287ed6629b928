import { failpoint } from '../../lib/failpoint.ts';
import type { SearchMeter } from '../../metrics/search.ts';
import type { Store } from '../../store/connection.ts';
import { claimPlans } from '../../store/indexing/claims.ts';
import { BatchBuffer, type DeliveryGroup, type TakeOptions } from '../batch-buffer.ts';
import { keepReportingBacklog, type WorkingLane } from './backlog-reports.ts';

/**
 * Minimum and maximum duration of a claim (a lease on plans that this consumer will index), as multiples of `leaseMs`.
 * Its plans must be indexed before it expires, or other consumers write them again. So within these bounds, a claim
 * lasts three times as long as the last one took.
 */
const minClaimLeases = 6;
const maxClaimLeases = 30;
/**
 * Minimum time until the next claim after one that found nothing, unless `sweepEveryMs` is shorter. A repair request,
 * too, triggers a claim no sooner than this after the last one.
 */
const pauseMs = 1_000;
/** A threshold that no plan reaches, which turns off claims of overdue plans. */
const neverMs = 1e12;
/** The share of a batch that a consumer with a backlog of its own fills with overdue plans. */
const busyShare = 0.1;

export interface ClaimsDeps {
  readonly store: Store;
  readonly searching: SearchMeter;
  readonly leaseMs: number;
  /** Time after which a pending (unindexed) plan is overdue, which means that its message seems to be lost. */
  readonly sweepAfterMs: number;
  /** Maximum time between two claims. */
  readonly sweepEveryMs: number;
  /** Whether this consumer has so many messages waiting that other consumers may have a backlog, too. */
  hasBacklog(): boolean;
}

/**
 * Plans that a search consumer must write although no message has reached it: those of a rebuild, repairs, and plans
 * that stay pending. They come from Redis, so that plans become searchable while the broker is down. The consumer takes
 * them under a claim, which is a lease: if the process dies, the claim expires, and another process takes the plans.
 *
 * Plans in a backlog that a consumer has reported (`backlog-reports.ts`) are not overdue. But a report takes a moment,
 * so a consumer that has a backlog itself takes only a few overdue plans at a time. An idle one
 * sleeps until the next plan can be overdue. Plans that an engine fails to write are given back halfway through the
 * claim, so that an expired claim means that its process has died.
 */
export class Claims extends BatchBuffer {
  readonly #deps: ClaimsDeps;
  #firstMs: number | undefined;
  #claimedMs = Number.NEGATIVE_INFINITY;
  #dueMs = 0;
  /** Time that the last claim needed. */
  #neededMs = 0;
  /** Plans to give back with the next claim. */
  readonly #returned: (readonly [plan: string, claim: string])[] = [];

  constructor(deps: ClaimsDeps) {
    super();
    this.#deps = deps;
  }

  /** Whether no plan is claimed, and none is due. */
  override get isEmpty(): boolean {
    return super.isEmpty && performance.now() < this.#dueMs;
  }

  /** Claims the next plans soon, because a repair was requested, or plans are given back. */
  expectRepair(): void {
    this.#dueMs = Math.min(this.#dueMs, this.#claimedMs + pauseMs);
    this.wake();
  }

  /** Returns claimed plans. Claims up to `max` if there are none, or waits up to `waitMs` until some may be due. */
  override async take(max: number, { waitMs = 0 }: TakeOptions = {}): Promise<DeliveryGroup[]> {
    this.dropLost();
    if (super.isEmpty && performance.now() >= this.#dueMs) await this.#claim(max);
    return super.take(max, { waitMs: Math.min(waitMs, Math.max(this.#dueMs - performance.now(), 0)) });
  }

  /**
   * Keeps all consumers from claiming the plans that a lane (the loop of a work queue) is about to write, until the
   * signal is aborted.
   */
  protect(lane: WorkingLane, signal: AbortSignal): Promise<void> {
    return keepReportingBacklog(this.#deps, lane, signal);
  }

  /** Gives plans back that were not written. */
  async giveBack(): Promise<void> {
    if (this.#returned.length > 0) await this.#claim(0);
  }

  async #claim(limit: number): Promise<void> {
    const { store, searching, leaseMs, sweepAfterMs, sweepEveryMs, hasBacklog } = this.#deps;
    const nowMs = performance.now();
    const maxClaimMs = maxClaimLeases * leaseMs;
    const claimMs = Math.min(Math.max(3 * this.#neededMs, minClaimLeases * leaseMs), maxClaimMs);
    this.#firstMs ??= nowMs;
    // Claim no overdue plans just after a start, because their messages may still be arriving.
    const isNew = nowMs < this.#firstMs + sweepAfterMs;
    const overdueMs = isNew ? neverMs : sweepAfterMs;
    const overdueLimit = hasBacklog() ? Math.ceil(limit * busyShare) : limit;
    const returned = [...this.#returned];
    const request = { limit, claimMs, maxClaimMs, overdueMs, overdueLimit, returned };
    const { claim, plans, overdue, dueMs } = await failpoint('consumer.claim', () =>
      claimPlans(store, request),
    );
    this.#returned.splice(0, returned.length);
    this.#claimedMs = nowMs;
    this.#dueMs = nowMs + Math.min(plans.length > 0 ? dueMs : Math.max(dueMs, pauseMs), sweepEveryMs);
    searching.recordOverdue(overdue);
    for (const plan of plans) this.#hold(plan, claim, nowMs, nowMs + claimMs / 2, plans.length === 1);
  }

  #hold(plan: string, claim: string, deliveredMs: number, endsMs: number, isUrgent: boolean): void {
    let isHeld = true;
    const giveBack = () => {
      if (!isHeld) return;
      isHeld = false;
      this.#returned.push([plan, claim]);
      this.expectRepair();
    };
    this.add({
      key: plan,
      revision: '0',
      trace: '',
      mayRepeat: false,
      claim,
      deliveredMs,
      isUrgent,
      ack: () => {
        this.#neededMs = performance.now() - deliveredMs;
        // Marking a plan as searchable ends its claim. But after a version conflict, the plan was only recommitted in
        // Redis, and is still claimed.
        giveBack();
      },
      requeue: giveBack,
      lost() {
        if (performance.now() > endsMs) giveBack();
        return !isHeld;
      },
      // There is no message to forward, and `failPlan` has already stored a dead letter.
      async reject() {},
    });
  }
}
