import { type Compilation, member, searchBounds } from './compilation.ts';
import { toDay } from './days.ts';
import { listIntervals } from './intervals.ts';
import { type GivenAggregation, readAggregation, type Yielding } from './kinds.ts';

/** Returns the maximum number of buckets; undefined for an aggregation without a list of buckets. */
export function toBuckets(compilation: Compilation, given: GivenAggregation, at: string): number | undefined {
  const { kind, options } = readAggregation(given);
  if (kind === 'terms') return options.size ?? 10;
  if (kind === 'range') return options.ranges.length;
  if (kind !== 'histogram' && kind !== 'date_histogram') {
    kind satisfies Yielding<'metric' | 'sample' | 'bucket'>;
    return undefined;
  }
  const toNumber = (bound: number | string) => (typeof bound === 'number' ? bound : toDay(bound));
  const [min, max] = [toNumber(options.hard_bounds.min), toNumber(options.hard_bounds.max)];
  const interval = member(at, kind === 'histogram' ? 'interval' : 'calendar_interval');
  if (kind === 'histogram' && options.interval < Math.max(Math.abs(min), Math.abs(max)) * Number.EPSILON * 4)
    compilation.fault(interval, 'is too small for bounds of this size');
  if (max < min) compilation.fault(`${at}/hard_bounds/max`, 'must not be less than min');
  // Listing intervals takes time, and a search with a fault may have more histograms than the limit allows. It will be
  // refused anyway, so skip the work.
  const count = compilation.faults.length > 0 ? 1 : listIntervals(given).length;
  if (count <= searchBounds.histogramBuckets) return count;
  compilation.fault(
    interval,
    `is too small: ${compilation.isPlanSearch ? 'the range of the values, or hard_bounds,' : 'hard_bounds'} may contain at most ${searchBounds.histogramBuckets} intervals`,
  );
  return 1;
}
