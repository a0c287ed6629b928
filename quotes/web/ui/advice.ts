/** The sentences of a renewal's conclusion that the finder and a broker's proposal share. They decide nothing. */

import { toDollars } from '../../../src/plan/care/cost-sharing.ts';
import { type Text, t } from '../../../web/language.ts';
import { type Calendar, isClosed } from '../../rules/enrollment/calendar.ts';
import type { Conclusion } from '../../rules/renewal/conclusion.ts';
import type { DoingNothing } from '../../rules/renewal/doing-nothing.ts';
import type { Loss, Option } from '../../rules/renewal/option.ts';
import { join } from '../../rules/sentences.ts';
import { toDayName } from './deadline.ts';
import { describePeriod } from './period.ts';

export const ruleTexts = {
  similar: 'Similar plan',
  similarOfSameInsurer: 'Similar plan from your insurer',
  similarOfAnotherInsurer: 'Similar plan from another insurer',
  worstCaseNearLowestCost: 'Low cost, lowest worst case',
  expectedYearlyCost: 'Lowest expected cost',
  costOfSameInsurer: 'Another plan from your insurer',
  costOfAnotherInsurer: 'Lowest cost from another insurer',
} as const satisfies Record<string, Text>;

/** Returns an option's label. It prefers "Similar plan from …", which says more than that the plan is the cheapest. */
export function nameOption({ rules }: Option): string {
  const rule = rules.findLast((each) => each.startsWith('similar')) ?? rules.at(-1);
  return rule === undefined ? t('Lower cost, no more risk') : t(ruleTexts[rule]);
}

export function describeSaving(
  conclusion: Conclusion,
  calendar: Calendar,
  toPeriod = describePeriod,
): string | undefined {
  const { saving, option, savingIgnoresMedicare } = conclusion;
  if (saving === undefined) return undefined;
  if (saving.kind === 'drug') return t('Your plan does not cover a costly drug of yours.');
  const amount = toDollars(saving.amount);
  if (saving.kind === 'premium')
    return isClosed(calendar)
      ? t('Switching would save you {amount} a month.', { amount })
      : t('Switching saves you {amount} a month.', { amount });
  const values = { amount, period: toPeriod(option?.item.months ?? 12) };
  const total = isClosed(calendar)
    ? t('Switching would save about {amount} {period}.', values)
    : t('Switching saves you about {amount} {period}.', values);
  return savingIgnoresMedicare
    ? `${total} ${t('The saving is smaller if Medicare starts before the year ends.')}`
    : total;
}

/** Returns the label of the successor at its premium after the credit. */
export const nameSuccessor = ({ needsUpdate }: DoingNothing): string =>
  t(needsUpdate ? 'After you update your application' : 'If you do nothing');

/** Returns the headline for a household that has to apply for a new credit. */
export const urgeToApply = ({ deadline }: Calendar): string =>
  deadline === undefined
    ? t('Apply now to get your tax credit.')
    : t('Apply by {day} to get your tax credit.', { day: toDayName(deadline) });

function describeNewCredit({ bill }: DoingNothing): string {
  return bill === undefined
    ? t('If you do nothing, you may get the credit only with your tax return.')
    : t('If you do nothing, you pay {amount} a month, and get the credit only with your tax return.', {
        amount: toDollars(bill),
      });
}

export const describeOldCredit = (): string =>
  t(
    'Update your application. If you do nothing, the Marketplace may keep paying your old credit, and you must pay back the excess at tax time.',
  );

/** @param aside goes between the premium and any warning about the old credit */
export function describePremium(conclusion: Conclusion, aside?: string): string | undefined {
  const premium = describeChange(conclusion);
  return premium && join(premium, aside, conclusion.doingNothing.mayOverpay && describeOldCredit());
}

function describeChange({ before, now, doingNothing }: Conclusion): string | undefined {
  if (now === undefined) return undefined;
  const values = { before: toDollars(before), now: toDollars(now) };
  // After a raise, the premium is owed either way, so the update must not seem to cause it.
  if (doingNothing.needsUpdate && !doingNothing.mayOverpay)
    return join(
      doingNothing.isCreditNew || before === undefined || before === now
        ? t('After you update your application, your plan costs {now} a month.', values)
        : t('After you update your application, your plan goes from {before} to {now} a month.', values),
      doingNothing.isCreditNew && describeNewCredit(doingNothing),
    );
  if (before === undefined || before === now) return t('Your plan renews at {now} a month.', values);
  return now > before
    ? t('Your plan goes up from {before} to {now} a month.', values)
    : t('Your plan goes down from {before} to {now} a month.', values);
}

const drawbacks = {
  drugs: 'A cheaper plan below may not cover one of your drugs.',
  risk: 'A cheaper plan below costs more if you need a lot of care.',
  unknown: 'A plan below may cost less, but we lack the details to compare it with yours.',
} as const satisfies Record<string, Text>;

/** Says why no switch is advised. */
export const describeStaying = ({ cheaper }: Conclusion): string =>
  t(cheaper === undefined ? 'No other plan would save you much.' : drawbacks[cheaper.drawback]);

export function describeLoss(loss: Loss, { item, heldDeductible }: Option): string {
  switch (loss) {
    case 'deductible':
      return t('If you switch, your deductible is {amount} instead of {held}.', {
        amount: toDollars(item.deductible),
        held: toDollars(heldDeductible),
      });
    case 'network':
      return t('The new plan has another network, which may not include your doctors.');
    case 'out-of-network':
      return t(
        'Your plan is a PPO, and the new one is not. It may pay nothing outside its network, except in emergencies.',
      );
    case 'hsa':
      return t(
        'The new plan is not HSA-eligible. You could no longer add money to a health savings account.',
      );
  }
}
