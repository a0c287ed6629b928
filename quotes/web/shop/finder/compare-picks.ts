/** Says how the first plan compares with the cheapest. It uses the amounts as the page shows them, so that readers can check it. */

import { toDollars } from '../../../../src/plan/care/cost-sharing.ts';
import type { Quote, QuoteItem } from '../../../../src/plan/types.ts';
import { t } from '../../../../web/language.ts';
import type { Headline } from '../../../../web/ui/band.tsx';
import { describeLevel } from '../../../../web/ui/levels.ts';
import { toYearCosts } from '../../../rules/expected/year-costs.ts';
import { describeTotal } from '../../ui/period.ts';

/** From this difference in the worst case, a plan protects "a lot more". */
const largeDifference = 1_000;

const toLevel = ({ metalLevel = '' }: QuoteItem): string => describeLevel({ metalLevel });

export function comparePicks(picks: Quote['picks'], isBeforeCredit: boolean): Headline | undefined {
  const first = picks?.[0]?.item;
  const cheapest = picks?.find(({ lowest }) => lowest.includes('expectedYearlyCost'))?.item;
  const [costs, least] = [first && toYearCosts(first), cheapest && toYearCosts(cheapest)];
  if (!(first && cheapest && costs && least)) return undefined;
  const [level, period] = [toLevel(first), describeTotal(costs.months)];
  const [more, less] = [costs.expected - least.expected, least.worstCase - costs.worstCase];
  if (less <= 0) {
    const values = {
      period,
      premium: toDollars(first.netPremium),
      expected: toDollars(costs.expected),
      worst: toDollars(costs.worstCase),
    };
    return {
      title: t('Counting care, a {level} plan costs you the least.', { level }),
      text: isBeforeCredit
        ? t(
            'Before any tax credit, the first plan below costs about {expected} {period} with care, and {worst} in the worst case.',
            values,
          )
        : t(
            'At {premium} a month, the first plan below costs about {expected} {period} with care, and {worst} in the worst case.',
            values,
          ),
    };
  }
  const values = { level, period, more: toDollars(more), less: toDollars(less) };
  if (more <= 0)
    return {
      title: t('For the same cost, one plan protects you more.'),
      text: t(
        'Counting care, the first plan below costs about the same as the cheapest plan, and {less} less in the worst case.',
        values,
      ),
    };
  return {
    title:
      less < largeDifference ? t('Two plans are close in cost and in protection.') : praise(first, cheapest),
    text: t(
      'Counting care, the first plan below costs about {more} more {period} than the cheapest plan, and {less} less in the worst case.',
      values,
    ),
  };
}

function praise(safer: QuoteItem, cheapest: QuoteItem): string {
  // Readers take "paying more" for the premium.
  if (safer.netPremium <= cheapest.netPremium)
    return t('For about the same total cost, one plan protects you a lot more.');
  const level = toLevel(safer);
  return level === toLevel(cheapest)
    ? t('Paying a little more protects you a lot more.')
    : t('{level} costs a little more and protects you a lot more.', { level });
}
