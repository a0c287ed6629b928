import { type Enrollment, findEnrollment } from '../../../plan/enrollment/enrollment.ts';
import type { Day } from '../../../plan/enrollment/periods.ts';
import type { Quote } from '../../../plan/types.ts';
import type { Changes } from '../../address/query.ts';
import { say, t } from '../../messages/language.ts';
import { site } from '../../site.ts';
import { toDayName } from '../../ui/deadline.ts';
import { findExchange } from '../../ui/exchange.ts';
import { PhoneLink, useHelpFor } from '../../ui/help.tsx';
import { Link, OutLink } from '../../ui/parts.tsx';

/**
 * The deadline, whom to call, and the way to enroll. It is not for small-group plans, which have no deadline.
 *
 * @param to such as `{ view: 'enroll', plan: id }`. That view also works without a plan.
 */
export function NextStep(props: {
  readonly quote: Pick<Quote, 'state' | 'planYear'>;
  readonly to: Changes;
  /** Replaces the deadline of open enrollment, as for someone whose plan ends. */
  readonly deadline?: Day | undefined;
}) {
  const { state, planYear } = props.quote;
  const enrollment = findEnrollment(state, planYear, new Date());
  const exchange = findExchange(props.quote);
  useHelpFor(props.quote);
  const phone = site.phone ?? exchange.phone;
  const { deadline } = props;
  const title =
    deadline === undefined || enrollment.status === 'not-begun'
      ? toTitle(enrollment, planYear)
      : t('Enroll by {day}', { day: toShortDay(deadline) });
  return (
    <aside class="card next row" aria-label={t('Next step')}>
      <p>
        <b>{enrollment.status === 'unknown' ? <OutLink href={exchange.url}>{title}</OutLink> : title}</b>
        <small>
          {/* Only the exchange's help is known to be free. */}
          {site.phone === undefined ? t('Free help:') : t('Help:')}{' '}
          {phone === undefined ? (
            <OutLink href={exchange.url}>{exchange.name}</OutLink>
          ) : (
            <PhoneLink to={phone} />
          )}
        </small>
      </p>
      {enrollment.status !== 'year-over' && (
        <Link class="button go" to={props.to}>
          {t('How to enroll')}
        </Link>
      )}
    </aside>
  );
}

/** Each title is short enough to fit next to the button on a small phone. */
function toTitle(enrollment: Enrollment, year: number): string {
  switch (enrollment.status) {
    case 'not-begun':
      return t('Opens {day}', { day: toShortDay(enrollment.firstDay) });
    case 'open':
      return t('Enroll by {day}', { day: toShortDay(enrollment.deadline) });
    case 'over':
      return t('Deadline has passed');
    case 'year-over':
      return t('Plan year {year} is over', { year });
    case 'unknown':
      return t('Check the deadline');
  }
}

/** Abbreviates the month in other languages, whose dates are longer. */
const toShortDay = (day: Day): string => toDayName(day, say.language === 'en' ? 'long' : 'short');
