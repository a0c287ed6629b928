/** Which plan years of a state `update` fetches, adds and retires. */
import { hasOwnExchange } from '../../rules/enrollment/exchanges.ts';

export interface Years {
  /** Published, and not over. A year that is over stays as it is, for renewals. */
  readonly current: readonly number[];
  /** To be added if CMS has them. */
  readonly coming: readonly number[];
}

/** @param latestYear the latest that was ever fetched */
export function chooseYears(published: readonly number[], latestYear: number, thisYear: number): Years {
  const first = Math.max(latestYear + 1, thisYear);
  return {
    current: published.filter((year) => year >= thisYear),
    coming: [first, ...(first === thisYear ? [thisYear + 1] : [])].filter(
      (year) => !published.includes(year),
    ),
  };
}

/** Returns the years before last year. A state keeps its latest, however old, so that it never vanishes. */
export function listRetired(years: readonly number[], thisYear: number): number[] {
  return years.filter((year) => year < thisYear - 1 && year < Math.max(...years));
}

/** Returns the day from which missing files need a look, as yyyy-MM-dd. Open enrollment begins on November 1. */
export const findDueDay = (state: string, year: number): string =>
  hasOwnExchange(state, year) ? `${year}-07-01` : `${year - 1}-11-01`;
