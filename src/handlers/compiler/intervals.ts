/**
 * Calculates the intervals of a histogram, which is sent as a `range` aggregation. Elasticsearch's own histograms use
 * floating-point division, so that 0.3 falls below 3 × 0.1, and they drop an interval in which a bound lies.
 */

import { type Schemas, searchBounds } from './compilation.ts';
import { toDate, toDay } from './days.ts';

/** From `from` up to, but not including, `to`. Dates are milliseconds. */
export interface Interval {
  readonly key: string | number;
  readonly from: number;
  readonly to: number;
}

const dayMs = 86_400_000;
const monthsOf = { month: 1, quarter: 3, year: 12 } as const;

/** Lists the intervals that overlap a histogram's bounds. Stops one past the limit, so callers can detect excess. */
export function listIntervals({ histogram, date_histogram }: Schemas['SearchAggregation']): Interval[] {
  if (histogram !== undefined) return listNumbers(histogram);
  return date_histogram === undefined ? [] : listDates(date_histogram);
}

function listNumbers({ interval, hard_bounds: { min, max } }: Schemas['HistogramAggregation']): Interval[] {
  const [mantissa = '', exponent] = interval.toExponential().split('e');
  const digits = mantissa.replace('.', '');
  const multiply = (index: number) =>
    Number(`${BigInt(index) * BigInt(digits)}e${Number(exponent) - digits.length + 1}`);
  // The division may be off by one.
  return listOverlapping(multiply, Math.floor(min / interval) - 1, min, max);
}

function listDates({
  calendar_interval: unit,
  hard_bounds,
}: Schemas['DateHistogramAggregation']): Interval[] {
  const [min, max] = [toDay(hard_bounds.min) * dayMs, toDay(hard_bounds.max) * dayMs];
  const daysSinceMonday = (new Date(min).getUTCDay() + 6) % 7;
  const toStart = (index: number): number => {
    if (unit === 'day') return min + index * dayMs;
    if (unit === 'week') return min + (7 * index - daysSinceMonday) * dayMs;
    return new Date(min).setUTCMonth(index * monthsOf[unit], 1);
  };
  return listOverlapping(toStart, 0, min, max).map((each) => ({ ...each, key: toDate(each.from / dayMs) }));
}

function listOverlapping(toStart: (index: number) => number, first: number, min: number, max: number) {
  const intervals: Interval[] = [];
  for (
    let index = first;
    toStart(index) <= max && intervals.length <= searchBounds.histogramBuckets;
    index++
  ) {
    const [from, to] = [toStart(index), toStart(index + 1)];
    if (to > min) intervals.push({ key: from, from, to });
  }
  return intervals;
}
