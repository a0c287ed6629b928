import type { Limit } from '../../../files/sheets/cells.ts';
import type { Service } from '../../../src/plan/care/benefits.ts';
import { toMoney } from '../../../src/plan/care/cost-sharing.ts';
import type { QuoteItem } from '../../../src/plan/types.ts';
import { t } from '../../../web/language.ts';
import { say } from '../messages/language.ts';

type Terms = Omit<NonNullable<QuoteItem['services']>[number], 'service'> & Pick<Service, 'ownDeductible'>;

const toVisits = (count: number): string => t('{count, plural, one {# visit} other {# visits}}', { count });
const toDays = (count: number): string => t('{count, plural, one {# day} other {# days}}', { count });

/** Says what else decides the cost of a service, besides its price. */
export function listTerms(terms: Terms): string[] {
  const { limit, freeVisits, copayVisits, maxCopayDays, maxCoinsurance, ownDeductible } = terms;
  if (!terms.covered) return [];
  const texts = [
    ownDeductible &&
      t('Has its own deductible of {amount}, instead of the plan’s', { amount: toMoney(ownDeductible) }),
    freeVisits && t('No charge for the first {visits}', { visits: toVisits(freeVisits) }),
    copayVisits &&
      t('Only a copay for {visits}; then the deductible applies', { visits: toVisits(copayVisits) }),
    maxCopayDays && t('Copay for up to {days}', { days: toDays(maxCopayDays) }),
    maxCoinsurance && t('Coinsurance capped at {amount}', { amount: toMoney(maxCoinsurance) }),
    // A quote repeats the stored limit.
    limit && t('Limit: {limit}', { limit: say.limit(limit as Limit) }),
    terms.isExcludedFromOutOfPocketLimit && t('Does not count toward the out-of-pocket maximum'),
  ];
  return texts.flatMap((text) => text || []);
}
