import type { Quote } from '../../../plan/types.ts';
import type { Query } from '../../address/query.ts';
import { toLaterIncome } from '../../address/shopper.ts';
import { t } from '../../messages/language.ts';
import { toDayName } from '../../ui/deadline.ts';
import { Note } from '../../ui/note.tsx';
import { Link } from '../../ui/parts.tsx';
import { readStart, toFirstDay, toYear } from './start-date.ts';

/** Explains what is required for coverage from the quote's first day. It does not decide who qualifies. */
export function Timing({ query, quote }: { readonly query: Query; readonly quote: Quote }) {
  const { reason, earliest, choices, loss } = readStart(query, quote.state);
  if (toYear(earliest) !== quote.planYear) return null;
  const first = toFirstDay(quote);
  const january = choices.find((day) => toYear(day) > quote.planYear);
  // Open enrollment gives no start after February 1.
  const needsEvent = reason === 'life-event' || (reason !== 'losing-coverage' && first.slice(5) > '02-01');
  return (
    <>
      {reason === 'losing-coverage' && (
        <Note
          text={t(
            'Offered COBRA? Compare its premium, count the deductible that you have already met, and know that dropping it later gives you no right to enroll.',
          )}
        />
      )}
      {loss?.isOver && (
        <Note text={t('Your 60 days to enroll ended on {day}.', { day: toDayName(loss.lastDayToEnroll) })} />
      )}
      {needsEvent && !quote.renewal && (
        <Note
          icon="calendar"
          text={t(
            'Outside open enrollment, enrolling takes a life event. You usually have 60 days after losing other coverage, moving, marrying, or having or adopting a child. The Marketplace decides who qualifies.',
          )}
        >
          {january && (
            <Link to={{ ...toLaterIncome(query), start: january, planYear: '', compare: '', page: '' }}>
              {t('See the plans for {year}', { year: toYear(january) })}
            </Link>
          )}
        </Note>
      )}
      {first < earliest && !quote.renewal && (
        <Note
          text={t(
            'A plan that you choose today usually starts on {earliest}. Coverage from {start} takes an earlier enrollment, or an event such as a birth.',
            { earliest: toDayName(earliest), start: toDayName(first) },
          )}
        />
      )}
    </>
  );
}
