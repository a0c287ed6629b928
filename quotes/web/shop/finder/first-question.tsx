/** The questions that come before any plan, because their answers decide what help a household gets. */

import { toMoney } from '../../../../src/plan/care/cost-sharing.ts';
import { fromCents, toCents } from '../../../../src/plan/money.ts';
import type { Query } from '../../../../web/address/query.ts';
import { t } from '../../../../web/language.ts';
import { focusContent } from '../../../../web/navigation/focus.ts';
import type { Headline } from '../../../../web/ui/band.tsx';
import { looksMonthly } from '../../../rules/quote/situation.ts';
import { lacksAdults } from '../../../rules/subsidy/applicants.ts';
import { readShopper, type Shopper } from '../../address/shopper.ts';
import { changeShopper } from './change-shopper.ts';
import { readKind } from './quotes.ts';

interface Question extends Headline {
  /** Each with the shopper that it results in. */
  readonly answers: readonly (readonly [label: string, shopper: Shopper])[];
}

export function findFirstQuestion(query: Query): Question | undefined {
  const shopper = readShopper(query);
  if (readKind(query) !== '') return undefined;
  if (looksMonthly(shopper) && shopper.confirmedIncome !== shopper.income) return askAboutIncome(shopper);
  return lacksAdults(shopper) ? askAboutAdults(shopper) : undefined;
}

function askAboutIncome(shopper: Shopper): Question {
  const { income = 0 } = shopper;
  const amount = toMoney(income);
  const withYearly = (yearly: number) => ({ ...shopper, income: yearly, confirmedIncome: yearly });
  return {
    title: t('Is {amount} your income for a month or a year?', { amount }),
    text: t('The answer decides what help you can get.'),
    answers: [
      [t('{amount} a month', { amount }), withYearly(fromCents(12 * toCents(income)))],
      [t('{amount} a year', { amount }), withYearly(income)],
    ],
  };
}

function askAboutAdults(shopper: Shopper): Question {
  const withAdults = (count: number) => ({ ...shopper, householdSize: shopper.people.length + count });
  return {
    title: t('How many adults are on the tax return?'),
    text: t('Parents count even if they need no coverage. The answer decides what help children can get.'),
    answers: [
      [t('One adult'), withAdults(1)],
      [t('Two adults'), withAdults(2)],
      [t('No adult'), withAdults(0)],
    ],
  };
}

export function FirstAnswers({ to: { answers } }: { readonly to: Question }) {
  const answer = (shopper: Shopper) => {
    changeShopper(shopper);
    focusContent();
  };
  return (
    <p class="card part row">
      {answers.map(([label, shopper]) => (
        <button key={label} type="button" onClick={() => answer(shopper)}>
          {label}
        </button>
      ))}
    </p>
  );
}
