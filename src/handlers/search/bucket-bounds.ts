import { type Compilation, member, type Schemas, searchBounds } from './compilation.ts';

/** Minimum length of an interval, in days. */
const minDays = { day: 1, week: 7, month: 28, quarter: 90, year: 365 } as const;

/** Returns the maximum number of buckets; undefined for an aggregation without a list of buckets. */
export function toBuckets(
  compilation: Compilation,
  given: Schemas['SearchAggregation'],
  at: string,
): number | undefined {
  const { terms, range, histogram, date_histogram } = given;
  if (terms !== undefined) return terms.size ?? 10;
  if (range !== undefined) return range.ranges.length;
  if (histogram !== undefined) {
    const { interval, hard_bounds } = histogram;
    if (interval < Math.max(Math.abs(hard_bounds.min), Math.abs(hard_bounds.max)) * Number.EPSILON * 4)
      compilation.fault(member(at, 'interval'), 'is too small for bounds of this size');
    return histogramBuckets(
      compilation,
      at,
      'interval',
      (hard_bounds.max - hard_bounds.min) / interval,
      hard_bounds,
    );
  }
  if (date_histogram !== undefined) {
    const { calendar_interval, hard_bounds } = date_histogram;
    const [min, max] = [toDay(hard_bounds.min), toDay(hard_bounds.max)];
    return histogramBuckets(compilation, at, 'calendar_interval', (max - min) / minDays[calendar_interval], {
      min,
      max,
    });
  }
  return undefined;
}

function histogramBuckets(
  compilation: Compilation,
  at: string,
  interval: string,
  intervals: number,
  { min, max }: { readonly min: number; readonly max: number },
): number {
  if (max < min) {
    compilation.fault(member(member(at, 'hard_bounds'), 'max'), 'must not be less than min');
    return 1;
  }
  const count = Math.floor(intervals) + 2;
  if (count <= searchBounds.histogramBuckets) return count;
  compilation.fault(
    member(at, interval),
    `is too small: hard_bounds may contain at most ${searchBounds.histogramBuckets} intervals`,
  );
  return 1;
}

/** Converts a date of the contract to `yyyy-MM-dd`, the one spelling that all date fields of the index take. */
export const toIso = (date: string): string => date.replace(/^(\d\d-\d\d)-(\d{4})$/, '$2-$1');

/** Converts a date of the contract to days since 1970. */
export function toDay(date: string): number {
  return Date.parse(`${toIso(date)}T00:00:00Z`) / 86_400_000;
}

/** Converts days since 1970 to `yyyy-MM-dd`. */
export const toDate = (day: number): string => new Date(day * 86_400_000).toISOString().slice(0, 10);
