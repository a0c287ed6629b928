import { toDollars } from '../../../../src/plan/care/cost-sharing.ts';
import { fromCents, toCents } from '../../../../src/plan/money.ts';
import type { Renewal } from '../../../../src/plan/types.ts';
import { t } from '../../../../web/language.ts';
import { toPremium } from '../../../../web/ui/parts.tsx';
import type { Figure } from '../../ui/figures.tsx';
import { describePeriod } from '../../ui/period.ts';

/** Returns the monthly premiums of both years after the credit, and the change. */
export function listRenewalFigures(renewal: Renewal, months = 12): Figure[] {
  const { previous } = renewal;
  const toYear = (
    year: number,
    { premium, credit, netPremium }: Omit<Renewal['previous'], 'planYear' | 'objectId'>,
  ): Figure => ({
    name: t('Monthly premium in {year}', { year }),
    amount: netPremium,
    text: netPremium === undefined ? t('Unknown') : toPremium(netPremium),
    notes:
      premium === undefined || credit === 0
        ? []
        : [t('{amount} before credit', { amount: toPremium(premium) })],
  });
  const before = toYear(previous.planYear, previous);
  if (renewal.objectId === undefined) return [before];
  const after = toYear(previous.planYear + 1, renewal);
  if (before.amount === undefined || after.amount === undefined) return [before, after];
  const amount = fromCents(toCents(after.amount) - toCents(before.amount));
  const sign = amount < 0 ? '−' : '+';
  const change = {
    name: t('Change per month'),
    amount,
    text: amount === 0 ? t('None') : sign + toPremium(Math.abs(amount)),
    notes: amount === 0 ? [] : [`${sign}${toDollars(Math.abs(months * amount))} ${describePeriod(months)}`],
  };
  return [before, after, change];
}
