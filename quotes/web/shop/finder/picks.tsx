import { toDollars } from '../../../../src/plan/care/cost-sharing.ts';
import type { Quote } from '../../../../src/plan/types.ts';
import type { Query } from '../../../../web/address/query.ts';
import { t } from '../../../../web/language.ts';
import { describeLevel } from '../../../../web/ui/levels.ts';
import { join } from '../../../rules/sentences.ts';
import { say } from '../../messages/language.ts';
import { Legend } from '../../ui/cost-bar.tsx';
import { describePeriod } from '../../ui/period.ts';
import { concludeIncome } from '../income/conclusion.ts';
import { OfferCard } from './offer-card.tsx';

const rules = {
  yearlyCost: 'Lowest yearly cost',
  netPremium: 'Lowest premium',
  worstCase: 'Lowest worst case',
  worstCaseNearLowestCost: 'Low cost, lowest worst case',
  expectedYearlyCost: 'Lowest expected cost',
  costOfAnotherInsurer: 'Lowest cost from another insurer',
  reducedSilver: 'Extra savings for your income',
} as const;

const titles = ['A plan to start with', 'Two plans to start with', 'Three plans to start with'] as const;

/** Up to three plans to start with. Each names its rule, because none of them is a recommendation. */
export function Picks(props: { readonly query: Query; readonly quote: Quote; readonly scale: number }) {
  const { quote, scale } = props;
  const { picks = [] } = quote;
  const title = titles[picks.length - 1];
  if (title === undefined) return <p class="heading">{describeCredit(quote)}</p>;
  const reduced = picks.find(({ isReducedSilver }) => isReducedSilver)?.item;
  const areSeveralReduced = picks.filter(({ item }) => item.variant === reduced?.variant).length > 1;
  return (
    <section aria-labelledby="picks">
      <div class="heading">
        <h2 id="picks">{t(title)}</h2>
        <small>{describeCredit(quote)}</small>
      </div>
      <ul class="offers picks">
        {picks.map(({ lowest, item }) => (
          <OfferCard
            key={item.objectId}
            {...props}
            item={item}
            // Shows the last rule: "lowest expected cost" says more than "lowest worst case near it".
            rule={t(rules[lowest.at(-1) ?? 'reducedSilver'])}
          />
        ))}
      </ul>
      <Legend of={picks.map(({ item }) => item)} scale={scale} />
      {reduced && (
        <small class="reason">
          {t(
            areSeveralReduced
              ? 'Your income qualifies you for the lower deductibles and copays of the {level} plans.'
              : 'One is {level}, because your income qualifies you for its lower deductible and copays.',
            {
              level: describeLevel(reduced),
            },
          )}
        </small>
      )}
    </section>
  );
}

/** The only place in the results that names the months. */
export const describeCredit = (quote: Quote): string =>
  join(
    describePrices(quote),
    (quote.months ?? 12) < 12 &&
      t('Totals are for coverage {period}.', { period: describePeriod(quote.months) }),
  );

function describePrices(quote: Quote): string {
  const { subsidy, planYear: year } = quote;
  if (subsidy?.credit)
    return t('For {year}, after a tax credit of up to {amount} a month.', {
      year,
      amount: toDollars(subsidy.credit),
    });
  // The headline or a note says why someone is not eligible.
  const reason =
    subsidy && subsidy.status !== 'not-eligible' && !concludeIncome(quote) && say.subsidy(subsidy);
  return join(t('These are full prices for {year}.', { year }), reason);
}
