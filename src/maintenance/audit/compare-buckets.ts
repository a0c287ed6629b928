import type { Engines } from '../../engines.ts';
import { sumBuckets } from '../../es/checksums.ts';
import { refresh } from '../../es/refresh.ts';
import { failpoint } from '../../lib/failpoint.ts';
import { readSums, type Sum } from '../../store/indexing/drift.ts';

/** If more plans than this are pending (not indexed yet), nothing is compared: most buckets would be changing. */
const maxPending = 5_000;

/** Result of the comparison of all buckets. */
interface Buckets {
  /** The live index during the comparison. */
  readonly live: string | undefined;
  /** Buckets whose sums differ. */
  readonly differing: readonly number[];
  /** Buckets that could not be compared, because they were changing. */
  readonly changing: ReadonlySet<number>;
}

/**
 * Compares the index with Redis by the document count and checksum of each bucket, a group of plans by the hash of
 * their IDs. To ignore writes in progress, a bucket differs only if Redis had the same sums before and after the check,
 * with nothing pending. Returns undefined while too many plans are pending.
 */
export async function compareBuckets(
  { store, search }: Engines,
  index: string,
): Promise<Buckets | undefined> {
  const before = await failpoint('antiEntropy.sums', () => readSums(store, maxPending));
  if (before === undefined) return undefined;
  await failpoint('antiEntropy.refresh', () => refresh(search, index));
  const seen = await failpoint('antiEntropy.aggregate', () => sumBuckets(search, index));
  const after = await failpoint('antiEntropy.sums', () => readSums(store, maxPending));
  if (after === undefined || before.live !== after.live) return undefined;
  const changing = new Set(before.moving);
  const differing: number[] = [];
  for (const bucket of new Set([...before.byBucket.keys(), ...seen.keys()])) {
    const expected = before.byBucket.get(bucket);
    if (!isSame(expected, after.byBucket.get(bucket))) changing.add(bucket);
    else if (!changing.has(bucket) && !isSame(expected, seen.get(bucket))) differing.push(bucket);
  }
  return { live: before.live, differing, changing };
}

/** Absent sums count as zero. */
function isSame(one: Sum | undefined, other: Sum | undefined): boolean {
  return (one?.count ?? 0) === (other?.count ?? 0) && (one?.checksums ?? 0) === (other?.checksums ?? 0);
}
