/** What a proposal tells a client first, in the language of the page. The amounts are those of the renewal's conclusion. */

import { toLongDay } from '../../../lib/days.ts';
import { toDollars } from '../../../plan/care/cost-sharing.ts';
import { lacksSpecialtyDrug } from '../../../plan/drugs/notes.ts';
import { splitName } from '../../../plan/plan-name.ts';
import type { Conclusion, Option } from '../../../plan/renewal/conclusion.ts';
import { savesInPremium } from '../../../plan/renewal/conclusion-words.ts';
import type { NewToMedicare } from '../../../plan/renewal/medicare.ts';
import { findSwitching, type Switching } from '../../../plan/renewal/switching.ts';
import type { Alternative, Quote, QuoteItem, QuoteRequest, Renewal } from '../../../plan/types.ts';
import { say, type Text, t } from '../../messages/language.ts';
import { describePeriod } from '../../ui/period.ts';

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
  /** The last day of other coverage. */
  readonly coverageEnds?: string | undefined;
}

export type Sentence = string | false | undefined;

export const join = (...sentences: Sentence[]): string => [...new Set(sentences)].filter(Boolean).join(' ');

export const toDate = (today: string): Date => new Date(`${today}T12:00`);

export const findTiming = ({ quote: { state, planYear, renewal }, conclusion, today }: Case): Switching =>
  findSwitching(state, planYear, toDate(today), conclusion?.mustChoose || renewal?.hasInsurerLeft === true);

export const isBeforeCredit = ({ subsidy }: Quote): boolean => subsidy?.credit === undefined;

export const nameItem = ({ planName, objectId }: QuoteItem): string => splitName(planName ?? objectId)[0];

const ruleTexts = {
  similar: 'Similar plan',
  similarOfSameInsurer: 'Similar plan from your insurer',
  similarOfAnotherInsurer: 'Similar plan from another insurer',
  worstCaseNearLowestCost: 'Low cost, lowest worst case',
  expectedYearlyCost: 'Lowest expected cost',
  costOfAnotherInsurer: 'Lowest cost from another insurer',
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

/** Returns the successor, the plan that the conclusion names, and one of another insurer than that. */
export function listPlans({ quote: { renewal, picks = [] }, conclusion }: Case): Shown[] {
  const toShown = (item: QuoteItem, rules: readonly (keyof typeof ruleTexts)[]) => ({
    item,
    tag: t(
      ruleTexts[rules.includes('expectedYearlyCost') ? 'expectedYearlyCost' : (rules[0] ?? 'reducedSilver')],
    ),
  });
  if (renewal === undefined) return picks.map(({ item, lowest }) => toShown(item, lowest));
  if (conclusion?.isAllMedicare) return [];
  const first = conclusion?.option?.item ?? renewal.alternatives[0]?.item;
  const rank = ({ item }: Alternative) =>
    item.objectId === first?.objectId ? 0 : item.issuer === first?.issuer ? 2 : 1;
  return [
    ...(renewal.item ? [{ item: renewal.item, tag: t('If you do nothing'), isOwn: true }] : []),
    ...renewal.alternatives
      .toSorted((a, b) => rank(a) - rank(b))
      .map(({ item, rules }) => toShown(item, rules)),
  ].slice(0, maxPlans);
}

function describeSaving(option: Option | undefined, clientCase: Case): string | undefined {
  if (option?.monthlySaving === undefined) return undefined;
  const own = clientCase.quote.renewal?.item;
  // The estimate for a plan that lacks a specialty drug is too rough to show.
  if (own && lacksSpecialtyDrug(own)) return t('Your plan does not cover a costly drug of yours.');
  const { months = 12 } = clientCase.quote;
  const period = describePeriod(months);
  if (findTiming(clientCase).status === 'over')
    return t('Switching would save about {amount} {period}.', {
      period,
      amount: toDollars(option.yearlySaving ?? months * option.monthlySaving),
    });
  return savesInPremium(option)
    ? t('Switching saves you {amount} a month.', { amount: toDollars(option.monthlySaving) })
    : t('Switching saves you about {amount} {period}.', { amount: toDollars(option.yearlySaving), period });
}

function describePremium({ before, now }: Conclusion): Sentence {
  if (now === undefined)
    return before !== undefined && t('You pay {amount} a month now.', { amount: toDollars(before) });
  const values = { before: toDollars(before), now: toDollars(now) };
  if (before === undefined || before === now) return t('Your plan renews at {now} a month.', values);
  return now > before
    ? t('Your plan goes up from {before} to {now} a month.', values)
    : t('Your plan goes down from {before} to {now} a month.', values);
}

function describeOption(option: Option | undefined): Sentence {
  if (option?.premium === undefined) return undefined;
  const values = { plan: nameItem(option.item), amount: toDollars(option.premium) };
  return join(
    option.isSimilar
      ? t('{plan} has similar coverage for {amount} a month.', values)
      : t('{plan} costs {amount} a month.', values),
    option.monthlySaving !== undefined &&
      !savesInPremium(option) &&
      t('The saving counts premiums and average care.'),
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
  const { kind, option, lostCredit, isAllMedicare, mustChoose, now } = conclusion;

  const [premium, offer, saving] = [
    describePremium(conclusion),
    describeOption(option),
    describeSaving(option, clientCase),
  ];
  if (isAllMedicare)
    return { title: t('It’s time to sign up for Medicare.'), lead: describeMedicare(conclusion, clientCase) };
  if (renewal.hasInsurerLeft || mustChoose) {
    const issuer = renewal.previous.issuer;
    const reason =
      renewal.hasInsurerLeft && issuer !== undefined
        ? t('{issuer} is leaving the Marketplace in your county.', { issuer })
        : say.renewal(renewal);
    return {
      title: t('Your plan ends December 31.'),
      lead: join(reason, offer, compareWithToday(conclusion), saving),
    };
  }
  if (kind === 'medicare')
    return { title: t('Plan ahead for Medicare.'), lead: join(premium, offer, saving) };
  if (lostCredit !== undefined)
    return {
      title: t('Your tax credit of {amount} a month ends.', { amount: toDollars(lostCredit.amount) }),
      lead: join(premium, offer, saving),
    };
  if (now === undefined)
    return { title: t('Check your renewal notice.'), lead: join(say.renewal(renewal), premium, offer) };
  if (saving !== undefined) return { title: saving, lead: join(premium, offer) };
  return {
    title: t('Your plan renews at {now} a month.', { now: toDollars(now) }),
    lead: join(
      conclusion.before !== undefined && conclusion.before !== now && premium,
      t('No similar plan would save you much.'),
      conclusion.hasCheaper && t('A cheaper plan below may cover less.'),
    ),
  };
}

export function openLetter(clientCase: Case): { title: string; lead: string } {
  const { quote, conclusion } = clientCase;
  const { renewal, subsidy, picks: [pick] = [], planYear: year } = quote;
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
