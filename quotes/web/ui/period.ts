/** Describes the months that a quote's amounts cover. An individual plan ends on December 31. */
import { toMonthName } from '../../../src/lib/days.ts';
import { t } from '../../../web/language.ts';
import { say } from '../messages/language.ts';

/** Follows an amount: `a year`, or `from July to December`. */
export function describePeriod(months = 12): string {
  if (months === 12) return t('a year');
  const [first, last] = [toMonthName(12 - months, say.language), toMonthName(11, say.language)];
  return months === 1 ? t('in {last}', { last }) : t('from {first} to {last}', { first, last });
}

/** Takes the place of the period where a heading has named the months. */
export const describeTotal = (months = 12): string => (months === 12 ? t('a year') : t('in total'));

/** The heading above the bars of a quote's plans. */
export const titleCosts = (months = 12): string =>
  months === 12
    ? t('What a year costs')
    : t('What you would pay {period}', { period: describePeriod(months) });

/** Returns nothing for a full year. */
export const noteShortYear = (months = 12): string[] =>
  months === 12
    ? []
    : [
        t('Totals are for coverage {period}. The whole deductible applies, and starts over in January.', {
          period: describePeriod(months),
        }),
      ];
