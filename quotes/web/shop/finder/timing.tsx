import type { Quote, QuoteItem } from '../../../../src/plan/types.ts';
import type { Query } from '../../../../web/address/query.ts';
import { t } from '../../../../web/language.ts';
import { Link } from '../../../../web/ui/parts.tsx';
import {
  type Calendar,
  isTimeForNextYear,
  type Loss,
  listStarts,
} from '../../../rules/enrollment/calendar.ts';
import { type Day, toYear } from '../../../rules/enrollment/days.ts';
import { hasDeductible } from '../../../rules/quote/has-deductible.ts';
import { join } from '../../../rules/sentences.ts';
import { toLaterIncome } from '../../address/shopper.ts';
import { describeChance, toDayName } from '../../ui/deadline.ts';
import { Note } from '../../ui/note.tsx';
import { useYears } from './years.ts';

interface Props {
  readonly query: Query;
  readonly quote: Quote;
}

/** Explains what is required for coverage from the quote's first day. It does not decide who qualifies. */
export function Timing(
  props: Props & {
    readonly calendar: Calendar;
    /** The plans that are shown above it. */
    readonly picked?: readonly QuoteItem[];
  },
) {
  const { query, quote, calendar, picked = [] } = props;
  const { status, today, start, loss, nextYear } = calendar;
  const january = listStarts(today, loss?.lastCoveredDay).find((day) => day === nextYear.start);
  const isShort = (quote.months ?? 12) < 12;
  const mentionsDeductible = picked.length === 0 || picked.some(hasDeductible);
  return (
    <>
      {loss && <Note text={describeLoss(loss, calendar)} />}
      {(status === 'closed' || status === 'other-start') && (
        <Note
          icon="calendar"
          text={t(
            'You usually have 60 days to enroll after a life event, such as losing other coverage, moving, marrying or having a baby.',
          )}
        >
          {isShort && start <= today && t('A plan usually starts in the month after you choose it.')}{' '}
          {t('The Marketplace decides who qualifies.')}
        </Note>
      )}
      {isShort && (mentionsDeductible || january) && (
        <Note>
          {mentionsDeductible
            ? t('The whole deductible applies, and starts over in January.')
            : t('These plans end on December 31.')}{' '}
          {january && <NextYear query={query} quote={quote} start={january} />}
        </Note>
      )}
    </>
  );
}

function describeLoss({ isOver, lastDay, ifMedicaid }: Loss, calendar: Calendar): string {
  const isInDeadline = calendar.status === 'closed' && !isTimeForNextYear(calendar);
  return join(
    isOver
      ? t('Your 60 days to enroll ended on {day}.', { day: toDayName(lastDay) })
      : t(
          'Offered COBRA? Compare its premium, count the deductible that you have already met, and know that dropping it later gives you no right to enroll.',
        ),
    ifMedicaid
      ? !isInDeadline &&
          join(t('If you lost Medicaid or CHIP, you have 90 days.'), describeChance(ifMedicaid))
      : t('After Medicaid or CHIP, you may have 90 days to enroll instead of 60.'),
  );
}

function NextYear({ query, quote, start }: Props & { readonly start: Day }) {
  const year = toYear(start);
  if (!useYears(quote).includes(year)) return null;
  return (
    <Link to={{ ...toLaterIncome(query), start, planYear: '', currentPlan: '', compare: '', page: '' }}>
      {t('See the plans for {year}', { year })}
    </Link>
  );
}
