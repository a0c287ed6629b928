import { findToday } from './days.ts';

/**
 * Returns a warning if `PLANBASE_TEST_DAY` replaces today's date, and throws if it is no date. Planbase's own tests
 * compare what commands print, so they repeat their day in `PLANBASE_TEST_QUIET_DAY`, which omits the warning.
 */
export function checkTestDay(): string | undefined {
  if (!process.env['PLANBASE_TEST_DAY']) return undefined;
  const day = findToday();
  if (day === process.env['PLANBASE_TEST_QUIET_DAY']) return undefined;
  return `PLANBASE_TEST_DAY is set, so deadlines and plan years are those of ${day}. Unset it to use today's date.`;
}
