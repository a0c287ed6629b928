/** Headlines for the situations in which choosing a plan is not the first thing to do. */

import { toDollars, toMoney } from '../../../../src/plan/care/cost-sharing.ts';
import type { Quote, QuoteRequest } from '../../../../src/plan/types.ts';
import type { Query } from '../../../../web/address/query.ts';
import { t } from '../../../../web/language.ts';
import type { Headline } from '../../../../web/ui/band.tsx';
import type { Calendar } from '../../../rules/enrollment/calendar.ts';
import type { Split } from '../../../rules/quote/policy.ts';
import { type AffordableOffer, findSituation, type Situation } from '../../../rules/quote/situation.ts';
import { join } from '../../../rules/sentences.ts';
import { programNames } from '../../../rules/subsidy/program-names.ts';
import { toList } from '../../messages/language.ts';
import { describeDeadline } from '../../ui/deadline.ts';
import { describeCheaperOffer, describeTimeToJoin } from '../../ui/job-plan.ts';
import { adviseJob, adviseSecond } from '../../ui/policy.ts';
import { toRequest } from './quotes.ts';
import { readCalendar } from './start-date.ts';

export const readSituation = (query: Query, quote: Quote): Situation =>
  findSituation(toRequest(query), quote, readCalendar(query, quote));

/** Returns undefined if the headline should be about the plans or the income instead. */
export function concludeSituation(query: Query, quote: Quote, situation: Situation): Headline | undefined {
  const { kind, calendar, offer, cheaperOffer, split, costlyPremium } = situation;
  const request = toRequest(query);
  const cost =
    costlyPremium !== undefined &&
    t('At {premium} a month, the first plan takes at least a quarter of your income.', {
      premium: toDollars(costlyPremium),
    });
  switch (kind) {
    case 'program':
      return concludeProgram(situation, quote);
    case 'job-offer':
      return offer && concludeOffer(request, offer, calendar);
    case 'two-policies':
      return split && concludeSecond(request, split);
    case 'no-credit':
      return {
        title: t('Without a tax credit, you pay full price.'),
        text: cost || t('Compare the plans below by what they cost with care.'),
      };
    case 'costly':
      return { title: t('These plans may be hard to afford.'), text: join(cost) };
    case 'losing-coverage':
    case 'closed':
      return describeDeadline(calendar, quote);
    case 'near-limit':
      return undefined;
    case 'picks':
      return (
        cheaperOffer && {
          title: t('Compare the job’s plan with these plans.'),
          text: describeCheaperOffer(cheaperOffer),
        }
      );
  }
}

function concludeProgram(
  { programs, isOpenAllYear, facesWorkRequirement }: Situation,
  { people }: Quote,
): Headline {
  // "Medicaid or CHIP" includes Medicaid.
  const named = programs.filter((each) => each !== 'medicaid' || !programs.includes('medicaid-or-chip'));
  const values = { program: toList(named.map((each) => t(programNames[each]))) };
  const text = isOpenAllYear
    ? t('It is free or nearly free, and you can apply all year.')
    : programs.includes('medicare')
      ? t(
          'At 65, most people move to Medicare and no longer get a tax credit. Signing up late can mean a penalty.',
        )
      : t('Apply there first. Whoever qualifies gets no tax credit for a Marketplace plan.');
  return {
    title:
      people.length === 1
        ? t('You probably qualify for {program}.', values)
        : t('Everyone who needs coverage probably qualifies for {program}.', values),
    text: join(text, facesWorkRequirement && t('You may have to meet a work requirement.')),
  };
}

function concludeOffer(request: QuoteRequest, offer: AffordableOffer, calendar: Calendar): Headline {
  const { people, isAdvised, price } = offer;
  const advice =
    people.length === request.people.length
      ? t('The job’s plan is probably best for you.')
      : adviseJob(request, people);
  return {
    title: isAdvised ? advice : t('Compare the job’s plan with these plans.'),
    text: join(
      t('At {price} a month, it counts as affordable, which rules out a tax credit.', {
        price: toMoney(price),
      }),
      calendar.loss && describeTimeToJoin(calendar),
    ),
  };
}

export const concludeSecond = (request: QuoteRequest, { second }: Split): Headline => ({
  title: adviseSecond(request, second),
  text: t('That one gets no tax credit. The other then keeps its lower deductible and copays.'),
});
