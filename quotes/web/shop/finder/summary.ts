/** Says who a quote is for. Nothing that affects a price may be missing here. */

import { toMoney } from '../../../../src/plan/care/cost-sharing.ts';
import type { Quote } from '../../../../src/plan/types.ts';
import type { Query } from '../../../../web/address/query.ts';
import { type Text, t } from '../../../../web/language.ts';
import { careYearLabels } from '../../../rules/care/care-years.ts';
import { type Flag, hasCare, readShopper, type Shopper, type ShopperPerson } from '../../address/shopper.ts';
import { listAges } from '../../messages/language.ts';
import { toDayName } from '../../ui/deadline.ts';
import { readKind } from './quotes.ts';
import { toFirstDay } from './start-date.ts';

const flagTexts = {
  needsNoCoverage: 'needs no coverage',
  hasOtherPlan: 'another plan',
  usesTobacco: 'tobacco',
  isPregnant: 'pregnant',
  getsNoCredit: 'no tax credit',
  isTribalMember: 'tribal member',
  hasNoProgram: 'no public program',
} as const satisfies Record<Exclude<Flag, 'wasDenied'>, Text>;

export const relationshipTexts = { self: 'Subscriber', spouse: 'Spouse', dependent: 'Dependent' } as const;

function describePerson(person: ShopperPerson): string {
  const facts = Object.entries(flagTexts).flatMap(([flag, text]) => (person[flag as Flag] ? t(text) : []));
  if (person.pastUse !== undefined)
    facts.push(t('{range} visits and refills', { range: t(pastUseTexts[person.pastUse]) }));
  if (person.relationship !== undefined)
    facts.unshift(t(relationshipTexts[person.relationship]).toLowerCase());
  return facts.length === 0 ? `${person.age}` : `${person.age} (${facts.join(', ')})`;
}

export const pastUseTexts = { low: '0–3', medium: '4–19', high: '20 or more' } as const;

/** Says which care the people in a quote have named. */
function describeCare({ people }: Shopper, quote: Quote | undefined): string {
  const labels = people
    .filter((person, index) => hasCare(person) && quote?.people[index]?.isQuoted)
    .map(({ care }) => (typeof care === 'string' ? t(careYearLabels[care]) : t('My own list of care')));
  return [...new Set(labels)].join(', ');
}

/** @param hasStart false where a heading names the months */
export function describeShopper(query: Query, quote: Quote | undefined, hasStart = true): string {
  const shopper = readShopper(query);
  const { people, income, previousIncome, monthlyIncome, jobOffer, coverageEnds, householdSize } = shopper;
  const drugs = people.flatMap((person, index) =>
    quote?.people[index]?.isQuoted ? (person.drugs ?? []) : [],
  ).length;
  const parts = [
    query.get('zipCode'),
    listAges(people.map(describePerson)),
    householdSize && t('Household of {size}', { size: householdSize }),
    income !== undefined && t('{amount} a year', { amount: toMoney(income) }),
    monthlyIncome !== undefined && t('{amount} a month now', { amount: toMoney(monthlyIncome) }),
    previousIncome !== undefined && t('{amount} the year before', { amount: toMoney(previousIncome) }),
    jobOffer && t('Job offer'),
    coverageEnds && t('Covered until {day}', { day: toDayName(coverageEnds, 'short') }),
    // Shown only if someone needs a plan, because public programs have their own start dates.
    hasStart &&
      quote?.people.some(({ isQuoted, program }) => isQuoted && program === 'none') &&
      (quote.months ?? 12) < 12 &&
      t('From {day}', { day: toDayName(toFirstDay(quote), 'short') }),
    shopper.hasExemption && t('Catastrophic exemption'),
    readKind(query) !== 'dental' && describeCare(shopper, quote),
    readKind(query) !== 'dental' &&
      drugs > 0 &&
      t('{count, plural, one {# drug} other {# drugs}}', { count: drugs }),
  ];
  return parts.filter(Boolean).join(' · ');
}
