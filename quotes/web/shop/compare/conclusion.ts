/** The headline of a comparison, on the screen and on paper. */

import { toDollars } from '../../../../src/plan/care/cost-sharing.ts';
import { t } from '../../../../web/language.ts';
import type { Headline } from '../../../../web/ui/band.tsx';
import { findTradeOff } from '../../../rules/expected/trade-off.ts';
import { toYearCosts } from '../../../rules/expected/year-costs.ts';
import { toList } from '../../messages/language.ts';
import { describePeriod } from '../../ui/period.ts';
import { keepPlain } from '../../ui/plain-name.ts';
import { type Compared, toShortName } from './compared.ts';

export interface Verdict extends Headline {
  /** The plan that the title names. */
  readonly named: Compared | undefined;
  /** The label of each plan that stands out. */
  readonly tags: ReadonlyMap<Compared, string>;
}

/** Returns undefined unless two of the plans that can be chosen have an estimate. Last year's cannot be chosen. */
export function conclude(all: readonly Compared[]): Verdict | undefined {
  const plans = all.filter(({ offer }) => offer?.past === undefined);
  const choices = plans.flatMap((each) => {
    const costs = each.offer && toYearCosts(each.offer.item);
    return costs === undefined ? [] : { plan: each, name: toShortName(each, plans), costs };
  });
  const tradeOff = findTradeOff(choices);
  if (tradeOff === undefined) return undefined;
  const { cheapest, safest, extra, saved, isClose, isTie } = tradeOff;
  const period = describePeriod(cheapest.costs.months);
  const unrated = plans.filter((each) => choices.every(({ plan }) => plan !== each));
  const withCaveat = (text: string) =>
    unrated.length === 0
      ? text
      : `${text} ${t('This leaves out {names}, for which we have no estimate.', { names: keepPlain(toList(unrated.map((each) => toShortName(each, plans)))) })}`;
  if (safest === cheapest) {
    const { expected, worstCase } = cheapest.costs;
    const text = withCaveat(
      t('Counting care, expect about {expected} {period}, and {worstCase} in the worst case.', {
        period,
        expected: toDollars(expected),
        worstCase: toDollars(worstCase),
      }),
    );
    if (isTie)
      return { title: t('These plans cost about the same.'), text, named: undefined, tags: new Map() };
    return {
      title: t('{name} has the lowest expected cost and worst case.', { name: cheapest.name }),
      text,
      named: cheapest.plan,
      tags: new Map([[cheapest.plan, t('Lowest expected cost and worst case')]]),
    };
  }
  const values = {
    period,
    safest: keepPlain(safest.name),
    cheapest: keepPlain(cheapest.name),
    extra: toDollars(extra),
    saved: toDollars(saved),
  };
  return {
    title: isClose
      ? t('{name} costs a little more and protects you more.', { name: safest.name })
      : t('{name} has the lowest expected cost.', { name: cheapest.name }),
    text: withCaveat(
      isClose
        ? t(
            'Counting care, it costs about {extra} more {period} than {cheapest}, and {saved} less in the worst case.',
            values,
          )
        : t(
            'Counting care, {safest} costs about {extra} more {period}, but {saved} less in the worst case.',
            values,
          ),
    ),
    named: (isClose ? safest : cheapest).plan,
    tags: new Map([
      [cheapest.plan, t('Lowest expected cost')],
      [safest.plan, t('Lowest worst case')],
    ]),
  };
}
