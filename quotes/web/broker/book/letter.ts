/** What a proposal tells a client first, in the language of the page. The amounts are those of the renewal's conclusion. */

import { toLongDay } from '../../../../src/lib/days.ts';
import { toDollars } from '../../../../src/plan/care/cost-sharing.ts';
import { toShownId } from '../../../../src/plan/id.ts';
import type { Quote, QuoteItem, QuoteRequest, Renewal } from '../../../../src/plan/types.ts';
import { type Text, t } from '../../../../web/language.ts';
import { listContradictions, listRenewalContradictions } from '../../../people-files/book/groups.ts';
import type { Renewed } from '../../../people-files/book/renew-book.ts';
import type { Calendar } from '../../../rules/enrollment/calendar.ts';
import { toYear } from '../../../rules/enrollment/days.ts';
import { splitName } from '../../../rules/plan-name.ts';
import type { Conclusion } from '../../../rules/renewal/conclusion.ts';
import type { NewToMedicare } from '../../../rules/renewal/medicare.ts';
import type { Option } from '../../../rules/renewal/option.ts';
import { losesPlan } from '../../../rules/renewal/switching.ts';
import { join, type Sentence } from '../../../rules/sentences.ts';
import { say } from '../../messages/language.ts';
import {
  describePremium,
  describeSaving,
  describeStaying,
  nameOption,
  nameSuccessor,
  ruleTexts,
  urgeToApply,
} from '../../ui/advice.ts';
import { isReducedSilver } from './reduced-silver.ts';

/** A client with a quote. */
export interface Case {
  readonly request: QuoteRequest;
  readonly quote: Quote;
  /** Undefined without a current plan. */
  readonly conclusion: Conclusion | undefined;
  /** Of the request's people, where they are known. */
  readonly names: readonly string[];
  /** Such as `2026-11-27`. */
  readonly today: string;
  readonly calendar: Calendar;
  /** Whether their policy for the new year was canceled, so that nothing renews by itself. */
  readonly isCanceled?: boolean;
  /** Whether the export has a premium or a credit that is far from the calculated one. */
  readonly isContradicted?: boolean;
  readonly hasIchra?: boolean;
  readonly declining?: Renewed['declining'];
  /** The best Silver 87 or 94, if the client qualifies and their renewal names none. */
  readonly reducedSilver?: QuoteItem | undefined;
}

/** Returns undefined for a client without a quote. */
export function toCase(row: Renewed, today: string): Case | undefined {
  const { client, request, quote, calendar, conclusion, canceled, declining } = row;
  if (request === undefined || quote === undefined || calendar === undefined) return undefined;
  return {
    request,
    quote,
    conclusion,
    names: client.members.map(({ name }) => name),
    today,
    calendar,
    isCanceled: canceled !== undefined,
    isContradicted: [...listContradictions(row), ...listRenewalContradictions(row)].length > 0,
    hasIchra: client.ichra !== undefined && !quote.subsidy?.credit,
    declining,
  };
}

export const toDate = (today: string): Date => new Date(`${today}T12:00`);

export const isBeforeCredit = ({ subsidy }: Quote): boolean => subsidy?.credit === undefined;

export const nameItem = ({ planName, objectId }: QuoteItem): string =>
  splitName(planName ?? toShownId(objectId))[0];

const pickTexts = {
  ...ruleTexts,
  yearlyCost: 'Lowest yearly cost',
  netPremium: 'Lowest premium',
  worstCase: 'Lowest worst case',
  reducedSilver: 'Extra savings for your income',
} as const satisfies Record<string, Text>;

export interface Shown {
  readonly item: QuoteItem;
  readonly tag: string;
  readonly isOwn?: boolean;
}

const maxPlans = 3;

/** Returns the plans to show. One is called the lowest in its worst case only if no other on the page is lower. */
export function listPlans(clientCase: Case): Shown[] {
  const plans = choosePlans(clientCase);
  const lowest = Math.min(...plans.map(({ item }) => item.worstCase ?? Infinity));
  return plans.map((plan) =>
    plan.tag === t(ruleTexts.worstCaseNearLowestCost) && plan.item.worstCase !== lowest
      ? { ...plan, tag: t('Low expected cost') }
      : plan,
  );
}

/** Returns the successor, the plan that the conclusion is about, and a reduced silver plan or one from another insurer. */
function choosePlans({
  quote: { renewal, picks = [] },
  conclusion,
  isCanceled,
  reducedSilver,
}: Case): Shown[] {
  if (renewal === undefined || conclusion === undefined)
    return picks.map(({ item, lowest }) => ({
      item,
      tag: t(
        pickTexts[
          lowest.includes('expectedYearlyCost') ? 'expectedYearlyCost' : (lowest[0] ?? 'reducedSilver')
        ],
      ),
    }));
  if (conclusion.isAllMedicare) return [];
  const [first] = conclusion.options;
  const rank = (option: Option) => (option === first ? 0 : option.item.issuer === first?.item.issuer ? 2 : 1);
  const all = [
    ...(renewal.item
      ? [
          {
            item: renewal.item,
            tag: isCanceled ? t('Your current plan') : nameSuccessor(conclusion.doingNothing),
            isOwn: !isCanceled,
          },
        ]
      : []),
    ...conclusion.options
      .toSorted((a, b) => rank(a) - rank(b))
      .map((option) => ({ item: option.item, tag: nameOption(option) })),
  ];
  const shown = all.slice(0, maxPlans);
  const silver =
    all.find(({ item }) => isReducedSilver(item)) ??
    (reducedSilver && { item: reducedSilver, tag: t(pickTexts.reducedSilver) });
  return silver === undefined || shown.includes(silver) ? shown : [...shown.slice(0, maxPlans - 1), silver];
}

function describeOption({ option, saving }: Conclusion): Sentence {
  if (option?.premium === undefined) return undefined;
  const values = { plan: nameItem(option.item), amount: toDollars(option.premium) };
  return join(
    option.isSimilar
      ? t('{plan} has similar coverage for {amount} a month.', values)
      : t('{plan} costs {amount} a month.', values),
    saving?.kind === 'total' && t('The saving counts premiums and average care.'),
  );
}

function compareWithToday({ before, option }: Conclusion): Sentence {
  if (before === undefined || !option?.increase) return undefined;
  const amount = toDollars(Math.abs(option.increase));
  return option.increase < 0
    ? t('That is {amount} less than you pay now.', { amount })
    : t('That is {amount} more than you pay now.', { amount });
}

function describeSignUp({ isDue, dates }: NewToMedicare, { quote, today }: Case): string {
  if (dates === undefined)
    return isDue
      ? t('Medicare can start at 65.')
      : t('Medicare can start in the month of the 65th birthday, in {year}. Sign-up opens 3 months before.', {
          year: quote.planYear,
        });
  const [start, first, last] = [
    toLongDay(dates.start, say.language),
    toLongDay(dates.signUpFrom, say.language),
    toLongDay(dates.signUpTo, say.language),
  ];
  return today > dates.signUpTo
    ? t('The first sign-up period for Medicare ended on {last}. Ask Social Security how to join.', { last })
    : t('Medicare can start on {start}. Sign-up runs from {first} to {last}.', { start, first, last });
}

export function describeMedicare({ medicare }: Conclusion, clientCase: Case): string {
  const name = ({ person, age }: NewToMedicare) => clientCase.names[person] || t('Age {age}', { age });
  const isAlone = clientCase.request.people.length === 1;
  return join(
    ...medicare.map((each) => `${isAlone ? '' : `${name(each)}: `}${describeSignUp(each, clientCase)}`),
  );
}

function describeOpening(
  conclusion: Conclusion,
  renewal: Renewal,
  clientCase: Case,
): { title: string; lead: string } {
  const { kind, lostCredit, isAllMedicare, before, now, doingNothing } = conclusion;
  const premium =
    describePremium(conclusion) ??
    (before !== undefined && t('You pay {amount} a month now.', { amount: toDollars(before) }));
  const [offer, saving] = [describeOption(conclusion), describeSaving(conclusion, clientCase.calendar)];
  const ends = t(
    toYear(clientCase.today) > renewal.previous.planYear
      ? 'Your plan ended December 31.'
      : 'Your plan ends December 31.',
  );
  const choice = join(losesPlan(renewal) && ends, premium, saving, offer);
  switch (kind) {
    case 'program':
      return { title: t('A public program probably covers you.'), lead: choice };
    case 'insurer-leaves':
    case 'plan-ends': {
      const { issuer } = renewal.previous;
      const reason =
        kind === 'insurer-leaves' && issuer !== undefined
          ? t('{issuer} is leaving the Marketplace in your county.', { issuer })
          : say.renewal(renewal);
      return { title: ends, lead: join(reason, offer, compareWithToday(conclusion), saving) };
    }
    case 'medicare':
      return isAllMedicare
        ? { title: t('It’s time to sign up for Medicare.'), lead: describeMedicare(conclusion, clientCase) }
        : {
            title: conclusion.medicare.some(({ isDue }) => isDue)
              ? t('Someone on your plan can move to Medicare.')
              : t('Plan ahead for Medicare.'),
            lead: choice,
          };
    case 'credit-lost':
      return {
        title: t('Your tax credit of {amount} a month ends.', { amount: toDollars(lostCredit?.amount) }),
        lead: choice,
      };
    case 'unknown':
      return { title: t('Check your renewal notice.'), lead: join(say.renewal(renewal), premium, offer) };
    case 'apply': {
      const { planYear: year } = renewal.previous;
      const assumed =
        doingNothing.assumesIncome && t('We assume that your income was the same in {year}.', { year });
      return { title: urgeToApply(clientCase.calendar), lead: join(choice, assumed) };
    }
    case 'switch':
      return { title: saving ?? '', lead: join(premium, offer) };
    case 'stay':
      if (doingNothing.needsUpdate)
        return {
          title: t('Update your application for {year}.', { year: clientCase.quote.planYear }),
          lead: join(premium, describeStaying(conclusion)),
        };
      return {
        title: t('Your plan renews at {now} a month.', { now: toDollars(now) }),
        lead: join(before !== undefined && before !== now && premium, describeStaying(conclusion)),
      };
  }
}

export function openLetter(clientCase: Case): { title: string; lead: string } {
  const { quote, conclusion } = clientCase;
  const { renewal, subsidy, picks: [pick] = [], planYear: year } = quote;
  if (clientCase.isCanceled && !conclusion?.isAllMedicare)
    return {
      title: t('Your {year} enrollment was canceled.', { year }),
      lead: join(
        t('Unless you have other coverage, you need to enroll again.'),
        conclusion && describeOption({ ...conclusion, saving: undefined }),
      ),
    };
  if (conclusion !== undefined && renewal !== undefined)
    return describeOpening(conclusion, renewal, clientCase);
  const credit = subsidy && say.subsidy(subsidy);
  if (subsidy?.status === 'other-program')
    return { title: t('A public program probably covers you.'), lead: join(credit) };
  if (pick === undefined)
    return { title: t('We have no {year} plan to show you yet.', { year }), lead: join(credit) };
  return {
    title: t('You can be covered for {amount} a month.', { amount: toDollars(pick.item.netPremium) }),
    lead: join(t('That is the premium of {plan}.', { plan: nameItem(pick.item) }), credit),
  };
}
