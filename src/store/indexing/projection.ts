import { inGroups } from '../../lib/groups.ts';
import type { Store } from '../connection.ts';
import { call } from '../library.ts';

/** A plan at one moment, for the search projection. Revisions and tokens are decimal strings. */
export interface PlanSnapshot {
  readonly plan: string;
  /** `0` if the plan is unknown. */
  readonly revision: string;
  /** Undefined if the plan is deleted or unknown. */
  readonly body: string | undefined;
  /** Bytes of the body in UTF-8. */
  readonly bytes: number;
  /** Empty if the plan is unknown. */
  readonly org: string;
  /** objectId → the revision that removed it. A first delivery omits objects that searches are known to lack. */
  readonly leaving: Readonly<Record<string, string>>;
  readonly bucket: number;
  readonly checksum: number;
  /** Token of the requested repair; empty if there is none. */
  readonly token: string;
  readonly epoch: string;
  /** Name of the live index; empty if only the next one needs the plan. */
  readonly live: string;
  /** Name of the index that a rebuild fills next to it. */
  readonly next: string | undefined;
  /** Highest version at which a repair may delete. */
  readonly horizon: string;
  /** W3C traceparent of the request that made the revision; empty for a repair. */
  readonly trace: string;
}

/** A plan to read. */
export interface PresentRequest {
  readonly plan: string;
  /**
   * Whether an earlier write of the plan may still arrive, of a consumer that died or a request that timed out. Then all
   * recorded removals are read, because it may restore a removed object.
   */
  readonly redelivered: boolean;
  /** The claim on the plan; undefined if it was announced. */
  readonly claim?: string | undefined;
}

/** Limits of one call, because a call blocks Redis. */
const maxCallBytes = 1_048_576;
const maxCallPlans = 100;

/**
 * Reads the current state of plans in this order, each atomically: at least one, and no further one after `maxBytes` of
 * bodies and removals. So the result may be shorter than the list. It has undefined for a first delivery of a plan that
 * the index has already.
 */
export async function readPresent(
  store: Store,
  requests: readonly PresentRequest[],
  maxBytes: number,
): Promise<(PlanSnapshot | undefined)[]> {
  const read: (PlanSnapshot | undefined)[] = [];
  for (let leftBytes = maxBytes; read.length < requests.length; ) {
    const wanted = requests.slice(read.length, read.length + maxCallPlans);
    const args = wanted.flatMap(({ plan, redelivered, claim }) => [
      plan,
      redelivered ? '1' : claim === undefined ? '' : 'claim',
    ]);
    // The function returns twelve values per plan, or an empty string.
    const answer = (await call(store, 'present', Math.min(leftBytes, maxCallBytes), ...args)) as (
      | PresentRow
      | ''
    )[];
    const page = answer.map((row, index) =>
      row === '' ? undefined : toSnapshot(wanted[index]?.plan ?? '', row),
    );
    read.push(...page);
    for (const found of page) if (found) leftBytes -= found.bytes + 64 * Object.keys(found.leaving).length;
    if (leftBytes <= 0 || page.length === 0) break;
    const next = requests[read.length];
    // The function stopped before a body that was larger than the rest of the limit.
    if (next !== undefined && page.length < wanted.length && leftBytes < maxCallBytes) break;
  }
  return read;
}

/** The third value lists objects and the revisions that removed them, in turn. */
type PresentRow = readonly [string, string, readonly string[], ...string[]];

function toSnapshot(plan: string, [revision, body, leaving, ...rest]: PresentRow): PlanSnapshot {
  const [bucket, checksum, token = '', epoch = '', live = '', next = '', horizon = '', trace = '', org = ''] =
    rest;
  return {
    plan,
    revision,
    body: body === '' ? undefined : body,
    bytes: Buffer.byteLength(body),
    org,
    leaving: Object.fromEntries(
      inGroups(leaving, 2).map(([object = '', removedAt = '']) => [object, removedAt]),
    ),
    bucket: Number(bucket),
    checksum: Number(checksum),
    token,
    epoch,
    live,
    next: next === '' ? undefined : next,
    horizon,
    trace,
  };
}

/** Returns the names of all generations that a plan must be written to. */
export function targetGenerations({ live, next }: Pick<PlanSnapshot, 'live' | 'next'>): readonly string[] {
  return [live, next].filter((index) => index !== undefined && index !== '') as string[];
}

/** Returns the generation that determines a plan's documents. */
export function newestGeneration({ live, next }: Pick<PlanSnapshot, 'live' | 'next'>): string {
  return next ?? live;
}

/**
 * The result of a mark. `done`: the plan is no longer pending; `kept`: it waits for a newer revision or repair;
 * `repair`: a repair was requested; `failed`: the plan is marked as failed, because the generation that is about to be
 * live rejected it.
 */
type Marked = 'done' | 'kept' | 'repair' | 'failed';

/** When a plan's message was delivered and its bulk was done, on the clock of `performance.now()`. */
interface Timings {
  readonly deliveredMs: number;
  readonly indexedMs: number;
}

/** A written plan without its large members: many plans wait for a refresh at a time. */
export interface WrittenPlan extends Omit<PlanSnapshot, 'body' | 'leaving'> {
  /** The claim under which it was written; absent if it was announced. */
  readonly claim?: string;
  /** Why the next generation rejected it; the live one has accepted it. */
  readonly refusedByNext?: string;
  /** Whether searches see all of it, without a further refresh. */
  readonly isVisible?: boolean;
  readonly timings?: Timings;
}

/** Maximum number of plans per call of `mark`, because a call blocks Redis. */
const maxMarked = 250;

/** Marks plans as searchable in the state `read`, in the given order. Stores their timings, if given. */
export async function mark(store: Store, read: readonly WrittenPlan[]): Promise<Marked[]> {
  const nowMs = performance.now();
  const seen = read.map(({ plan, revision, epoch, token, claim, refusedByNext: reason, timings }) => ({
    plan,
    revision,
    epoch,
    token,
    claim,
    reason,
    ...(timings && { deliveredAgoMs: nowMs - timings.deliveredMs, indexedAgoMs: nowMs - timings.indexedMs }),
  }));
  const marked: Marked[] = [];
  for (const page of inGroups(seen, maxMarked)) {
    // The function returns one word per plan.
    marked.push(...((await call(store, 'mark', JSON.stringify(page))) as Marked[]));
  }
  return marked;
}

/**
 * Moves a plan from pending to failed, and stores a dead letter if it was claimed, since no message can become one.
 * Returns false if its state has changed since `read`.
 */
export async function failPlan(
  store: Store,
  { plan, revision, epoch, token, claim }: WrittenPlan,
  reason: string,
): Promise<boolean> {
  const seen = JSON.stringify({ plan, revision, epoch, token, claim, reason });
  return (await call(store, 'fail_plan', seen)) === 1;
}

/**
 * Writes a plan again, with a revision above `version`, which the index has and Redis does not know. Returns false if
 * the plan has changed meanwhile.
 */
export async function touch(
  store: Store,
  read: Pick<PlanSnapshot, 'plan' | 'revision'>,
  version: number,
): Promise<boolean> {
  return (await call(store, 'touch', read.plan, read.revision, version)) !== '';
}
