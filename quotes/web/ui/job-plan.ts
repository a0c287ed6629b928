/** A job's plan, in the words that the finder and the proposals share. */

import { toMoney } from '../../../src/plan/care/cost-sharing.ts';
import type { Quote, QuoteRequest } from '../../../src/plan/types.ts';
import { t } from '../../../web/language.ts';
import type { Calendar } from '../../rules/enrollment/calendar.ts';
import { type CheaperOffer, findCheaperOffer, hasJobDeadline } from '../../rules/quote/job-plan.ts';
import { join } from '../../rules/sentences.ts';
import { toDayName } from './deadline.ts';

export function describeCheaperOffer({ price, isForFamily }: CheaperOffer): string {
  const values = { price: toMoney(price) };
  return isForFamily
    ? t('At {price} a month for the whole family, the job’s plan may cost you less.', values)
    : t('At {price} a month for the employee alone, the job’s plan may cost you less.', values);
}

export function describeTimeToJoin({ loss, today }: Calendar): string {
  if (loss === undefined) return t('Ask now whether you can still join it.');
  return today <= loss.lastDayForJob
    ? t('You may have only 30 days to join it, until {day}.', { day: toDayName(loss.lastDayForJob) })
    : t('Your 30 days to join it may be over, so ask now.');
}

export const describeJobDeadline = (calendar: Calendar): string =>
  join(t('A job’s plan has its own enrollment period.'), describeTimeToJoin(calendar));

/** Says all of it, where no headline says any. */
export function noteJobPlan(request: QuoteRequest, quote: Quote, calendar: Calendar): string {
  const cheaper = findCheaperOffer(request, quote);
  if (cheaper) return join(describeCheaperOffer(cheaper), describeTimeToJoin(calendar));
  return hasJobDeadline(request, quote, calendar) ? describeJobDeadline(calendar) : '';
}
