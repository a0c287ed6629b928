/** The two sentences at the top of the results. */
import type { Quote } from '../../../../src/plan/types.ts';
import type { Query } from '../../../../web/address/query.ts';
import { t } from '../../../../web/language.ts';
import type { Headline } from '../../../../web/ui/band.tsx';
import { say } from '../../messages/language.ts';
import { concludeIncome } from '../income/conclusion.ts';
import { comparePicks } from './compare-picks.ts';
import { findNoPlans, isBeforeCredit } from './notes.tsx';
import { kinds, readKind } from './quotes.ts';

export function describeList(query: Query, quote: Quote): string {
  const values = {
    plans: t(kinds[readKind(query)]),
    county: say.place(quote.countyName),
    year: quote.planYear,
  };
  return findNoPlans(quote) ? t('{plans} in {county}', values) : t('{plans} in {county} for {year}', values);
}

export function conclude(query: Query, quote: Quote): Headline {
  const noPlans = findNoPlans(quote);
  if (noPlans) return { title: t('We have no plans to show you here.'), text: say.assumption(noPlans) };
  return (
    concludeIncome(quote) ??
    comparePicks(quote.picks, isBeforeCredit(quote)) ?? { title: describeList(query, quote) }
  );
}
