/** An individual plan ends on December 31, so one that starts after January has a short year. */
import { toMonthName } from '../../../src/lib/days.ts';
import type { QuoteRequest } from '../../../src/plan/types.ts';

/** A month counts even if coverage starts within it. An employer's plan year lasts 12 months from any start. */
export const countMonths = ({ effectiveDate, market }: QuoteRequest): number =>
  effectiveDate === undefined || market === 'small-group' ? 12 : 13 - Number(effectiveDate.slice(5, 7));

/** Such as `July to December`. */
export const nameMonths = (months: number): string =>
  months === 1 ? 'December' : `${toMonthName(12 - months)} to December`;

/** Returns the part of a year's visits or fills that falls into these months. What someone names happens at least once. */
export const shrinkCount = (count: number, months: number): number =>
  Math.max((count * months) / 12, Math.min(count, 1));
