/** Compares and cuts the periods of entries of rates. */
import type { Plan, Premium } from '../types.ts';
import { present } from './make.ts';

export type Period = Pick<Premium, 'ratingArea' | 'validFrom' | 'validTo'>;
type Dated = Pick<Plan, 'planYear' | 'validFrom' | 'validTo'>;

export function nameRates({ ratingArea, validFrom, validTo }: Period): string {
  const from = validFrom === undefined ? '' : ` from ${validFrom}`;
  const to = validTo === undefined ? '' : ` to ${validTo}`;
  return `rating area ${ratingArea}${from}${to}`;
}

export const isSamePeriod = (a: Period, b: Period): boolean =>
  a.ratingArea === b.ratingArea && a.validFrom === b.validFrom && a.validTo === b.validTo;

export const byPeriod = (a: Period, b: Period): number =>
  a.ratingArea - b.ratingArea || (a.validFrom ?? '').localeCompare(b.validFrom ?? '');

const beginsBy = ({ validFrom }: Period, day: string | undefined): boolean =>
  validFrom === undefined || day === undefined || validFrom <= day;

export const overlap = (a: Period, b: Period): boolean =>
  a.ratingArea === b.ratingArea && beginsBy(a, b.validTo) && beginsBy(b, a.validTo);

export function contradict(a: Period, b: Period): boolean {
  const order = byPeriod(a, b);
  const earlier = order < 0 ? a : b;
  return overlap(a, b) && (order === 0 || earlier.validTo !== undefined);
}

export function withPeriod(
  premium: Premium,
  period: Partial<Record<'validFrom' | 'validTo', string | undefined>>,
): Premium {
  const { validFrom: _from, validTo: _to, ...others } = premium;
  return { ...others, ...present({ validFrom: period.validFrom, validTo: period.validTo }) };
}

export const findFirstDay = ({ validFrom, planYear }: Dated): string =>
  validFrom ?? `${planYear ?? '0000'}-01-01`;

/** Returns what is left of rates before and after a period. */
export function cutOut(premium: Premium, period: Period, plan: Dated): Premium[] {
  if (!overlap(premium, period)) return [premium];
  const { validFrom, validTo } = premium;
  const firstDay = validFrom ?? findFirstDay(plan);
  const lastDay = validTo ?? plan.validTo ?? `${plan.planYear ?? 9999}-12-31`;
  const parts: Premium[] = [];
  if (period.validFrom !== undefined && firstDay < period.validFrom)
    parts.push(withPeriod(premium, { validFrom, validTo: addDays(period.validFrom, -1) }));
  if (period.validTo !== undefined && period.validTo < lastDay)
    parts.push(withPeriod(premium, { validFrom: addDays(period.validTo, 1), validTo }));
  return parts;
}

function addDays(day: string, days: number): string {
  const date = new Date(day);
  date.setUTCDate(date.getUTCDate() + days);
  return date.toISOString().slice(0, 10);
}
