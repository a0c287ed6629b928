/** Describes the months that a quote's amounts cover. An individual plan ends on December 31. */
import { toMonthName } from '../../lib/days.ts';
import { say, t } from '../messages/language.ts';

/** Follows an amount: `a year`, `from July to December`, or on a card `Jul–Dec`. */
export function describePeriod(months = 12, form: 'long' | 'short' = 'long'): string {
  if (months === 12) return t('a year');
  const [first, last] = [toMonthName(12 - months, say.language, form), toMonthName(11, say.language, form)];
  if (months === 1) return t('in {last}', { last });
  return form === 'short' ? `${first}–${last}` : t('from {first} to {last}', { first, last });
}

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
        t('Totals are {period}. The whole deductible applies, and starts over in January.', {
          period: describePeriod(months),
        }),
      ];
