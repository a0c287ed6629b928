import { inGroups } from '../../lib/groups.ts';
import { distanceFromNowMs, redisNowMs, type Store } from '../connection.ts';
import { call } from '../library.ts';
import { setNotes } from './notes.ts';

/** A number of documents, and the sum of their checksums. */
export interface Sum {
  readonly count: number;
  readonly checksums: number;
}

/** What the search index should contain at one moment. Plans are hashed into buckets, and each has a `Sum`. */
export interface Sums {
  /** The live index; undefined if no consumer has ever run. */
  readonly live: string | undefined;
  /** Only buckets that have or had documents. */
  readonly byBucket: ReadonlyMap<number, Sum>;
  /** Buckets that have pending plans, whose latest changes are not searchable yet. */
  readonly moving: ReadonlySet<number>;
}

/** Reads the sums that commits maintain; undefined while more than `maxPending` plans are pending. */
export async function readSums(store: Store, maxPending: number): Promise<Sums | undefined> {
  // The Lua function returns an empty list, or these three values.
  const [live, moving, fields] = (await call(store, 'drift_sums', maxPending)) as [
    string?,
    string[]?,
    string[]?,
  ];
  if (live === undefined || moving === undefined || fields === undefined) return undefined;
  const byBucket = new Map<number, { count: number; checksums: number }>();
  for (const [field = '', value] of inGroups(fields, 2)) {
    const [bucket, kind] = field.split(':');
    const sum = byBucket.get(Number(bucket)) ?? { count: 0, checksums: 0 };
    sum[kind === 'count' ? 'count' : 'checksums'] = Number(value);
    byBucket.set(Number(bucket), sum);
  }
  return { live: live || undefined, byBucket, moving: new Set(moving.map(Number)) };
}

/** How far the writes to an index have been checked: by shard, the highest sequence number. */
type Positions = Map<number, number>;

/** Reads the positions in the index with this UUID. */
export async function readPositions(store: Store, uuid: string): Promise<Positions> {
  const { index, ...positions } = await store.redis.hgetall(store.names.key('positions'));
  const entries = index === uuid ? Object.entries(positions) : [];
  return new Map(entries.map(([shard, position]) => [Number(shard), Number(position)]));
}

/** Stores the positions in the index with this UUID, and removes those of any other index. */
export async function writePositions(store: Store, uuid: string, positions: Positions): Promise<void> {
  await setNotes(store, 'positions', { ...Object.fromEntries(positions), index: uuid }, true);
}

/** The result of the last run of anti-entropy, the periodic comparison of the search index with Redis. */
export interface Drift {
  /** When the run was recorded, in milliseconds of Redis' clock. */
  readonly seenMs: number;
  /** Buckets whose sums differed. */
  readonly buckets: number;
  /** Documents that were not written by a consumer. */
  readonly documents: number;
  /** Plans that differed from Redis, whether found through their bucket or through such a document. */
  readonly plans: number;
  /** Writes to the index that have not been checked yet. */
  readonly behind: number;
  /** Repairs that anti-entropy has requested over all runs. */
  readonly repairs: number;
}

/**
 * Stores the result of one comparison of the search index with Redis. `drift.repairs` is the count for this run, and is
 * added to the stored total. Reading and updating that total need not be atomic, because only the process that checks
 * the index writes it.
 *
 * @param drift omit `buckets` if the run did not compare the buckets' sums; the stored number then stays
 */
export async function writeDrift(
  store: Store,
  drift: Omit<Drift, 'seenMs' | 'buckets'> & { readonly buckets?: number },
): Promise<void> {
  const before = await store.redis.hget(store.names.key('drift'), 'repairs');
  const repairs = Number(before ?? 0) + drift.repairs;
  await setNotes(store, 'drift', { ...drift, repairs, seenMs: redisNowMs(store) });
}

/** Milliseconds since the last run of anti-entropy; infinite if there was none. */
export async function sinceDriftMs(store: Store): Promise<number> {
  const seenMs = await store.redis.hget(store.names.key('drift'), 'seenMs');
  return seenMs === null ? Number.POSITIVE_INFINITY : distanceFromNowMs(store, Number(seenMs));
}
