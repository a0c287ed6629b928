import { toMoney } from '../../plan/cost-sharing.ts';
import type { QuoteItem } from '../../plan/types.ts';
import { count } from '../../plan-files/declarations.ts';
import { type Limit, writeLimit } from '../../plan-files/sheets/cells.ts';

type Terms = Omit<NonNullable<QuoteItem['services']>[number], 'service'>;

/** Says what else decides the cost of a service, besides its price. */
export function listTerms(terms: Terms): string[] {
  const { limit, freeVisits, copayVisits, maxCopayDays, maxCoinsurance } = terms;
  if (!terms.covered) return [];
  const texts = [
    freeVisits && `No charge for the first ${count(freeVisits, 'visit')}`,
    copayVisits && `Only a copay for ${count(copayVisits, 'visit')}; then the deductible applies`,
    maxCopayDays && `Copay for up to ${count(maxCopayDays, 'day')}`,
    maxCoinsurance && `Coinsurance capped at ${toMoney(maxCoinsurance)}`,
    // A quote repeats the stored limit.
    limit && `Limit: ${writeLimit(limit as Limit)}`,
    terms.isExcludedFromOutOfPocketLimit && 'Does not count toward the out-of-pocket maximum',
  ];
  return texts.flatMap((text) => text || []);
}
