import { toMoney } from '../../../../src/plan/care/cost-sharing.ts';
import { fromCents, toCents } from '../../../../src/plan/money.ts';
import type { Query } from '../../../../web/address/query.ts';
import { t } from '../../../../web/messages/language.ts';
import { focusContent } from '../../../../web/navigation/place.ts';
import type { Headline } from '../../../../web/ui/band.tsx';
import { looksMonthly } from '../../../rules/quote/situation.ts';
import { readShopper } from '../../address/shopper.ts';
import { changeShopper } from './change-shopper.ts';
import { readKind } from './quotes.ts';

/** Returns undefined unless the income may be a month's, and the shopper has not said that it is the year's. */
export function askAboutIncome(query: Query): Headline | undefined {
  const shopper = readShopper(query);
  if (readKind(query) !== '' || !looksMonthly(shopper) || shopper.confirmedIncome === shopper.income)
    return undefined;
  return {
    title: t('Is {amount} your income for a month or a year?', { amount: toMoney(shopper.income) }),
    text: t('The answer decides what help you can get.'),
  };
}

export function MonthlyAnswers({ query }: { readonly query: Query }) {
  const shopper = readShopper(query);
  const { income = 0 } = shopper;
  const answer = (months: number) => () => {
    const yearly = fromCents(months * toCents(income));
    changeShopper({ ...shopper, income: yearly, confirmedIncome: yearly });
    focusContent();
  };
  return (
    <p class="card part row">
      <button type="button" onClick={answer(12)}>
        {t('{amount} a month', { amount: toMoney(income) })}
      </button>
      <button type="button" onClick={answer(1)}>
        {t('{amount} a year', { amount: toMoney(income) })}
      </button>
    </p>
  );
}
