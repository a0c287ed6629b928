/** The full explanation of when someone can enroll. */
import type { Enrollment } from '../../../plan/enrollment/enrollment.ts';
import { t } from '../../messages/language.ts';
import type { Headline } from '../../ui/band.tsx';
import { describeDeadline, toDayName } from '../../ui/deadline.ts';
import { findExchange, type StateAndYear } from '../../ui/exchange.ts';
import { OutLink } from '../../ui/parts.tsx';
import { findApplication } from './exchanges.ts';

export function concludeDeadline(market: StateAndYear, enrollment: Enrollment): Headline {
  const title = describeDeadline(market);
  switch (enrollment.status) {
    case 'not-begun': {
      const { lastDayForJanuary: day } = enrollment;
      return {
        title,
        text: day && t('For coverage from January 1, enroll by {day}.', { day: toDayName(day) }),
      };
    }
    case 'open': {
      const { daysLeft, deadline, lastDay } = enrollment;
      const left =
        daysLeft === 0
          ? t('Today is the last day.')
          : t('{count, plural, one {You have # day left.} other {You have # days left.}}', {
              count: daysLeft,
            });
      const later =
        deadline === lastDay
          ? t('After that, enrolling takes a life event.')
          : t('After that, you can enroll until {day} for coverage from February 1.', {
              day: toDayName(lastDay),
            });
      return { title, text: `${left} ${later}` };
    }
    case 'over':
      return {
        title: t('Open enrollment ended on {day}.', { day: toDayName(enrollment.lastDay) }),
        text: t('You may still be able to get coverage.'),
      };
    case 'year-over':
      return { title, text: t('Its plans are no longer for sale.') };
    case 'unknown':
      return {
        title: t('Check the deadline at {site}.', { site: findExchange(market).name }),
        text: t('We have no confirmed dates for this state and year.'),
      };
  }
}

/** The ways to enroll outside open enrollment: 45 CFR 155.420(c) and (d). */
export function OtherWays({ market }: { readonly market: StateAndYear }) {
  return (
    <div>
      <h3>{t('Outside open enrollment')}</h3>
      <ul class="points">
        <li>
          {t(
            'You usually have 60 days to enroll after a life event, such as losing other coverage, moving, marrying or having a baby.',
          )}
        </li>
        <li>
          {t('Medicaid and CHIP are open all year.')}{' '}
          <OutLink href={findApplication('medicaid-or-chip', market)}>
            {t('Apply for Medicaid or CHIP')}
          </OutLink>
        </li>
        <li>
          {t('Members of a federally recognized tribe can enroll through the Marketplace in any month.')}
        </li>
      </ul>
    </div>
  );
}
