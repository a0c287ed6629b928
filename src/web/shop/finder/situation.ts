/** Headlines for the situations in which choosing a plan is not the first thing to do. */

import { findToday } from '../../../lib/days.ts';
import { toMoney } from '../../../plan/care/cost-sharing.ts';
import { type CoverageStart, hasGapAhead } from '../../../plan/enrollment/coverage-start.ts';
import type { Day } from '../../../plan/enrollment/periods.ts';
import { type AffordableOffer, findSituation, type Situation } from '../../../plan/quote/situation.ts';
import { programNames } from '../../../plan/subsidy/program-names.ts';
import type { Quote } from '../../../plan/types.ts';
import type { Query } from '../../address/query.ts';
import { readShopper, type Shopper } from '../../address/shopper.ts';
import { t, toList } from '../../messages/language.ts';
import type { Headline } from '../../ui/band.tsx';
import { toDayName } from '../../ui/deadline.ts';
import { concludeIncome } from '../income/conclusion.ts';
import { toRequest } from './quotes.ts';
import { readStart } from './start-date.ts';

export const readSituation = (query: Query, quote: Quote): Situation =>
  findSituation(toRequest(query), quote, readStart(query, quote.state));

/** Returns undefined if the headline should be about the plans or the income instead. */
export function concludeSituation(query: Query, quote: Quote, situation: Situation): Headline | undefined {
  if (situation.kind === 'program') return concludeProgram(situation, quote);
  if (situation.kind === 'job-offer') return concludeOffer(situation.offer, readShopper(query));
  if (situation.kind !== 'losing-coverage') return undefined;
  const { title, text } = concludeLoss(situation.start, situation.deadline);
  const credit = situation.offer ? concludeOffer(situation.offer, readShopper(query)) : concludeIncome(quote);
  return { title, text: credit ? `${text} ${credit.title}` : text };
}

function concludeProgram(
  { programs, isOpenAllYear }: Extract<Situation, { kind: 'program' }>,
  { people }: Quote,
): Headline {
  // "Medicaid or CHIP" includes Medicaid.
  const named = programs.filter((each) => each !== 'medicaid' || !programs.includes('medicaid-or-chip'));
  const values = { program: toList(named.map((each) => t(programNames[each]))) };
  return {
    title:
      people.length === 1
        ? t('You probably qualify for {program}.', values)
        : t('Everyone who needs coverage probably qualifies for {program}.', values),
    text: isOpenAllYear
      ? t('It is free or nearly free, and you can apply all year.')
      : programs.includes('medicare')
        ? t(
            'At 65, most people move to Medicare and no longer get a tax credit. Signing up late can mean a penalty.',
          )
        : t('Apply there first. Whoever qualifies gets no tax credit for a Marketplace plan.'),
  };
}

export function concludeOffer({ people, isEveryone, note }: AffordableOffer, shopper: Shopper): Headline {
  const { employee, employeePremium, familyPremium } = shopper.jobOffer ?? {};
  const isOnlyEmployee = people.every((at) => at === employee);
  const price = isOnlyEmployee ? (employeePremium ?? familyPremium) : familyPremium;
  const why = t(
    'At {price} a month, the job’s plan counts as affordable, because the limit for your income is {limit}.',
    { price: toMoney(price), limit: toMoney(Number(note.values?.['limit'])) },
  );
  if (isEveryone)
    return {
      title: t('You get no tax credit, because of the job’s offer.'),
      text: `${why} ${t('Compare it with the full prices below.')}`,
    };
  return {
    title: isOnlyEmployee
      ? t('The employee gets no tax credit, because of the job’s offer.')
      : t('Because of the job’s offer, some of you get no tax credit.'),
    text: `${why} ${t('Uncheck “Needs coverage” for anyone who takes it.')}`,
  };
}

export function concludeLoss(start: CoverageStart, deadline: Day): Headline {
  const { earliest, loss } = start;
  const { lastCoveredDay = '', firstDayToEnroll = '', lastDayToEnroll = deadline } = loss ?? {};
  const sentences = [
    findToday() < firstDayToEnroll && t('You can apply from {day}.', { day: toDayName(firstDayToEnroll) }),
    hasGapAhead(start, findToday()) &&
      t('Plans start on the first of a month, so you may be uninsured after {day}.', {
        day: toDayName(lastCoveredDay),
      }),
    deadline < lastDayToEnroll
      ? t('After the deadline, you can still enroll until {day}, but coverage starts later.', {
          day: toDayName(lastDayToEnroll),
        })
      : t('That is the last of your 60 days to enroll.'),
  ];
  return {
    title: t('Enroll by {day} for coverage from {start}.', {
      day: toDayName(deadline),
      start: toDayName(earliest),
    }),
    text: sentences.filter(Boolean).join(' '),
  };
}
