/** A household whose plan or other coverage ends may have its own deadline, which every view must then show. */
import type { Day } from '../../../plan/enrollment/periods.ts';
import { findQuoteSwitching } from '../../../plan/renewal/switching.ts';
import type { Quote, Renewal } from '../../../plan/types.ts';
import { isQuoted, type Query } from '../../address/query.ts';
import { t } from '../../messages/language.ts';
import type { Headline } from '../../ui/band.tsx';
import { toDayName } from '../../ui/deadline.ts';
import { findRenewal, readKind, toRequest } from '../finder/quotes.ts';
import { concludeLoss } from '../finder/situation.ts';
import { readStart } from '../finder/start-date.ts';

export interface Loss extends Headline {
  readonly deadline: Day;
}

export function toLoss(
  query: Query,
  quote: Quote | undefined,
  renewal: Renewal | undefined,
): Loss | undefined {
  if (quote === undefined) return undefined;
  const start = readStart(query, quote.state);
  if (start.reason === 'losing-coverage' && start.deadline !== undefined && readKind(query) === '') {
    const { title, text } = concludeLoss(start, start.deadline);
    return {
      deadline: start.deadline,
      title,
      text: `${text} ${t('Report the loss of coverage when you apply.')}`,
    };
  }
  if (renewal?.previous.planYear !== quote.planYear - 1) return undefined;
  const switching = findQuoteSwitching(toRequest(query), { ...quote, renewal }, new Date());
  if (switching.status !== 'before-loss' && switching.status !== 'after-loss') return undefined;
  const { deadline } = switching;
  const day = toDayName(deadline);
  return {
    deadline,
    title:
      switching.status === 'before-loss'
        ? t('Enroll by {day} for coverage from {start}.', {
            day,
            start: toDayName(`${quote.planYear}-01-01`),
          })
        : t('Enroll by {day}.', { day }),
    text: t('This deadline is for people whose plan ends, so report that loss of coverage when you apply.'),
  };
}

/** Ignores a current plan that cannot be found: the finder reports that, and the usual deadline still applies. */
export async function findLoss(query: Query, quote: Quote | undefined, signal: AbortSignal) {
  const isRenewing = query.has('currentPlan') && isQuoted(query);
  return toLoss(
    query,
    quote,
    isRenewing ? await findRenewal(query, signal).catch(() => undefined) : undefined,
  );
}
