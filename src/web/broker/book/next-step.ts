/** What a proposal asks the client to do, and by when. */

import { toDollars } from '../../../plan/care/cost-sharing.ts';
import { findCoverageStart } from '../../../plan/enrollment/coverage-start.ts';
import type { Switching } from '../../../plan/renewal/switching.ts';
import { t } from '../../messages/language.ts';
import { describeDeadline, toDayName } from '../../ui/deadline.ts';
import { findExchange } from '../../ui/exchange.ts';
import { type Case, findTiming, join, toDate } from './letter.ts';

interface Contact {
  readonly agent: string;
  readonly phone: string;
}

function askToCall({ agent, phone }: Contact, day: string | undefined): string {
  const whom = agent ? t('call {name}', { name: agent }) : t('call us');
  const call = phone ? t('{call} at {phone}', { call: whom, phone }) : whom;
  return day === undefined
    ? t('Next step: {call}.', { call })
    : t('Next step: {call} by {day}.', { call, day: toDayName(day) });
}

function describeTiming({ status }: Switching, { quote, today, isCanceled }: Case): string | undefined {
  const site = findExchange(quote).name;
  switch (status) {
    case 'in-time':
      return undefined;
    case 'before-loss':
      return t('Because your plan ends, a plan that you choose by then can usually start on January 1.');
    case 'after-loss':
      return t('Your plan ended December 31. Check whether {site} picked a new one for you.', { site });
    case 'late':
      return quote.renewal && !isCanceled
        ? t('A new plan cannot start in January, so keep paying for yours until it does.')
        : t('It is too late for coverage in January.');
    case 'over':
    case 'unknown':
      return describeDeadline(quote, toDate(today));
  }
}

export function describeNextStep(clientCase: Case, contact: Contact) {
  const { quote, conclusion } = clientCase;
  const renews =
    conclusion?.now !== undefined &&
    !clientCase.isCanceled &&
    !quote.renewal?.hasInsurerLeft &&
    t('If you do nothing, your plan renews at {amount} a month.', { amount: toDollars(conclusion.now) });
  if (conclusion?.isAllMedicare)
    return {
      title: askToCall(contact, undefined),
      text: join(
        t('We will help you end your plan on the right day, so that you have no gap in coverage.'),
        renews,
      ),
    };
  const checkCare = t(
    'Have a list of your doctors and drugs ready, because another plan may not cover the same ones.',
  );
  const { reason, earliest, deadline } = findCoverageStart(
    quote.state,
    toDate(clientCase.today),
    clientCase.coverageEnds,
  );
  if (reason === 'losing-coverage')
    return {
      title: askToCall(contact, deadline),
      text: join(
        t('Because your other coverage ends, a plan that you choose by then can start on {start}.', {
          start: toDayName(earliest),
        }),
        checkCare,
      ),
    };
  const switching = findTiming(clientCase);
  return {
    title: askToCall(contact, switching.deadline),
    text: join(describeTiming(switching, clientCase), checkCare, switching.status === 'in-time' && renews),
  };
}
