/** A renewal's conclusion in two sentences for the shopper. */

import { toDollars } from '../../../../src/plan/care/cost-sharing.ts';
import { toMetal } from '../../../../src/plan/kind.ts';
import type { Renewal } from '../../../../src/plan/types.ts';
import { t } from '../../../../web/language.ts';
import type { Headline } from '../../../../web/ui/band.tsx';
import { describeLevel } from '../../../../web/ui/levels.ts';
import { isClosed } from '../../../rules/enrollment/calendar.ts';
import { toYear } from '../../../rules/enrollment/days.ts';
import { join } from '../../../rules/sentences.ts';
import { say } from '../../messages/language.ts';
import { describePremium, describeSaving, describeStaying, urgeToApply } from '../../ui/advice.ts';
import { describeChance } from '../../ui/deadline.ts';
import { describeTotal } from '../../ui/period.ts';
import { keepPlain } from '../../ui/plain-name.ts';
import type { Renewing } from './renewing.ts';

export function concludeRenewal(renewing: Renewing): Headline {
  const { planYear: year, renewal, subsidy } = renewing.quote;
  if (renewing.shared && ['apply', 'switch', 'stay', 'credit-lost'].includes(renewing.kind))
    return { title: t('If you do nothing, you stay on one policy.'), text: describePremium(renewing.shared) };
  switch (renewing.kind) {
    case 'program':
      return { title: t('A public program probably covers you.'), text: subsidy ? say.subsidy(subsidy) : '' };
    case 'insurer-leaves': {
      const { issuer } = renewal.previous;
      const gone =
        issuer === undefined
          ? t('It has no {year} plans here.', { year })
          : t('{issuer} has no {year} plans here.', { issuer, year });
      const hasLeft = toYear(renewing.calendar.today) >= year;
      return {
        title: t(hasLeft ? 'Your insurer has left.' : 'Your insurer is leaving.'),
        text: `${gone} ${urgeToChoose(renewing)}`,
      };
    }
    case 'plan-ends':
      return {
        title: t('Your plan does not renew for {year}.', { year }),
        text: join(explainEnd(renewal), urgeToChoose(renewing)),
      };
    case 'medicare':
      return concludeMedicare(renewing);
    case 'credit-lost':
      return { title: t('You lose your tax credit in {year}.', { year }), text: explainLostCredit(renewing) };
    case 'unknown':
      return {
        title: t('We cannot tell what you’d pay in {year}.', { year }),
        text:
          renewal.premium === undefined
            ? keepPlain(say.renewal(renewal))
            : t('Your plan renews at {amount} a month, before a tax credit that we cannot calculate.', {
                amount: toDollars(renewal.premium),
              }),
      };
    case 'apply':
      return { title: urgeToApply(renewing.calendar), text: describePremium(renewing) };
    case 'switch':
      return {
        title: describeSaving(renewing, renewing.calendar, describeTotal) ?? '',
        text: describePremium(renewing, describeOption(renewing)),
      };
    case 'stay':
      return concludeStaying(renewing);
  }
}

function concludeStaying(renewing: Renewing): Headline {
  const { changes, cheaper } = renewing;
  const text = describePremium(renewing, describeStaying(renewing));
  if (changes.includes('needs-exemption')) return { title: t('Your plan needs a new exemption.'), text };
  if (changes.includes('other-insurer')) return { title: t('Your plan moves to another insurer.'), text };
  if (changes.includes('drug-dropped'))
    return { title: t('Your plan stops covering one of your drugs.'), text };
  if (changes.includes('costly-drug'))
    return { title: t('Your plan does not cover a costly drug of yours.'), text };
  return {
    title: cheaper ? t('No other plan is clearly better.') : t('Keeping your plan is as good as switching.'),
    text,
  };
}

/** A plan that has simply ended needs no reason. */
function explainEnd({ status, previous }: Renewal): string | undefined {
  if (status !== 'not-offered') return undefined;
  return toMetal(previous.metalLevel ?? '') === 'catastrophic'
    ? t('From age 30, a catastrophic plan requires a hardship or affordability exemption.')
    : t('Its successor is not offered to your household.');
}

function urgeToChoose({ calendar }: Renewing): string {
  if (calendar.deadline !== undefined) return describeChance(calendar);
  return isClosed(calendar) ? t('Enrolling now takes a life event.') : t('Pick a new plan.');
}

function concludeMedicare({ quote, medicare, isAllMedicare, lostCredit, now }: Renewing): Headline {
  const year = quote.planYear;
  const ends = t('The tax credit usually ends when Medicare can start.');
  if (isAllMedicare) {
    const price =
      lostCredit && now !== undefined
        ? ` ${t('Without it, your plan costs {amount} a month.', { amount: toDollars(now) })}`
        : '';
    return { title: t('It’s time to sign up for Medicare.'), text: ends + price };
  }
  if (medicare.some(({ isDue }) => isDue))
    return {
      title: t('Someone on your plan can move to Medicare.'),
      text: `${ends} ${t('The others still need a plan.')}`,
    };
  return {
    title:
      quote.people.length === 1
        ? t('You can move to Medicare when you turn 65.')
        : t('Someone on your plan turns 65 by the end of {year}.', { year }),
    text: t('Sign-up opens 3 months before the month of that birthday. Until Medicare starts, keep a plan.'),
  };
}

function explainLostCredit(renewing: Renewing): string {
  const { reason, bound } = renewing.lostCredit ?? {};
  const { subsidy } = renewing.quote;
  const amount = toDollars(bound?.income);
  const why =
    bound === undefined
      ? subsidy?.credit === 0 && reason !== 'not-eligible' && say.subsidy(subsidy)
      : reason === 'income-too-high'
        ? t('Your income is over the limit of {amount}.', { amount })
        : t('Your income is under {amount}, where the credit starts.', { amount });
  return [why, describePremium(renewing) ?? keepPlain(say.renewal(renewing.quote.renewal))]
    .filter(Boolean)
    .join(' ');
}

function describeOption({ option, saving }: Renewing): string {
  if (option === undefined) return '';
  const values = { amount: toDollars(option.premium), level: describeLevel(option.item) };
  const price = option.isSimilar
    ? t('A similar one costs {amount}.', values)
    : t('A {level} plan costs {amount}.', values);
  return saving?.kind === 'total' ? `${price} ${t('The saving counts premiums and average care.')}` : price;
}
