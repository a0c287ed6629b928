import type { Store } from '../connection.ts';
import { call } from '../library.ts';

/** Which plans to claim. A claim is a lease that lets a consumer index a plan without a message from RabbitMQ. */
interface ClaimRequest {
  /** Maximum number of plans. With 0, the call only releases the plans in `returned`. */
  readonly limit: number;
  /** How long the claim lasts. */
  readonly claimMs: number;
  /** The longest `claimMs` of any consumer. A claim with more time left expires now: Redis' clock was set back. */
  readonly maxClaimMs?: number;
  /**
   * Plans that have waited longer than this to be indexed are overdue, and are claimed, too. Plans that a consumer is
   * about to write (`reportBacklog`) are exempt.
   */
  readonly overdueMs: number;
  /** Maximum number of overdue plans. The default is `limit`. */
  readonly overdueLimit?: number;
  /** Plans that the caller releases, each with the ID of its claim. */
  readonly returned?: readonly (readonly [plan: string, claim: string])[];
}

/** Plans that one process has claimed. */
export interface Claimed {
  /** Identifies the claim. */
  readonly claim: string;
  readonly plans: readonly string[];
  /** How many of the plans were claimed because they had been pending for longer than `overdueMs`. */
  readonly overdue: number;
  /** Time until other plans may be due, unless somebody requests a write earlier. */
  readonly dueMs: number;
}

/** Claims plans that must be written. */
export async function claimPlans(
  store: Store,
  { limit, claimMs, maxClaimMs, overdueMs, overdueLimit = limit, returned = [] }: ClaimRequest,
): Promise<Claimed> {
  const maxClaimUs = maxClaimMs === undefined ? '' : maxClaimMs * 1_000;
  const numbers = [limit, claimMs * 1_000, overdueMs * 1_000, maxClaimUs, overdueLimit];
  // The Lua function returns the claim, microseconds, a number, and then the plans.
  const [claim, dueUs, overdue, ...plans] = (await call(store, 'claim', ...numbers, ...returned.flat())) as [
    string,
    string,
    number,
    ...string[],
  ];
  return { claim, plans, overdue, dueMs: Number(dueUs) / 1_000 };
}

/**
 * Tells all consumers that this one is about to write `revision` and the changes after it, so that they do not claim
 * those plans as overdue. The report expires after `validMs`, which must be less than their `overdueMs`.
 */
export async function reportBacklog(store: Store, revision: number, validMs: number): Promise<void> {
  await call(store, 'report_backlog', revision, Math.ceil(validMs));
}
