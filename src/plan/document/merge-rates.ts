/** Merges the rates of a file with a plan's stored ones, by rating area and period. */

import type { Plan, Premium } from '../types.ts';
import { present } from './make.ts';
import {
  applyRates,
  listCounties,
  type MergeRules,
  type RateFault,
  type StatedRates,
} from './stated-rates.ts';

export type RatedPlan = Pick<Plan, 'premiums' | 'planYear' | 'validFrom' | 'validTo' | 'state'>;
type Period = Pick<Premium, 'ratingArea' | 'validFrom' | 'validTo'>;

export interface MergedRates<Stated> {
  readonly premiums: Premium[];
  /** Names of stored rates and counties that stay although the file lacks them. */
  readonly missing: readonly string[];
  readonly faults: readonly (RateFault & { readonly rates: Stated })[];
}

/** A premium, with the stated rates that it comes from, if any. */
interface Entry {
  readonly premium: Premium;
  readonly rates?: StatedRates | undefined;
}

/**
 * Stated rates for a stored period change that period. Those for a new one take their days from the periods that they
 * overlap, so that no day gets two rates.
 */
export function mergeRates<Stated extends StatedRates>(
  plan: RatedPlan,
  stated: readonly Stated[],
  rules: MergeRules,
): MergedRates<Stated> {
  const stored = plan.premiums ?? [];
  const missing: string[] = [];
  const faults: (RateFault & { rates: Stated })[] = [];
  const refuse = (rates: Stated, problem: string) =>
    faults.push({ rates, column: 'ratingArea', value: String(rates.ratingArea), problem });
  const apply = (base: Premium, rates: Stated) => {
    const { premium, lacking, faults: doubts } = applyRates(base, rates, rules);
    for (const fault of doubts) faults.push({ ...fault, rates });
    if (listCounties(premium).length === 0 && !stored.includes(base))
      faults.push({
        rates,
        column: 'counties',
        value: '',
        problem: 'is missing, so these rates apply nowhere',
      });
    if (lacking.length > 0) missing.push(`${nameRates(premium)} (${lacking.join(', ')})`);
    return { premium, rates };
  };

  let entries: Entry[] = stored.map((premium) => ({ premium }));
  const added: Stated[] = [];
  for (const rates of stated) {
    const [match, other] = findMatches(stored, rates, stated);
    if (match === undefined) added.push(rates);
    else if (other === undefined) entries[stored.indexOf(match)] = apply(match, rates);
    else refuse(rates, 'has several stored periods. Give the validFrom and validTo of one');
  }

  for (const rates of added.toSorted(byPeriod)) {
    // Rates without an end, and those in CMS files, hold until later ones begin.
    const rival = stated.find((other) => other !== rates && !rates.isComplete && contradict(rates, other));
    const own = stored.filter(({ ratingArea }) => ratingArea === rates.ratingArea);
    const covered = own.filter((premium) => overlap(premium, rates));
    const { counties, zipCodes } = listCounties(rates).length === 0 ? (own.at(-1) ?? rates) : rates;
    const base = covered[0] ?? { ratingArea: rates.ratingArea, ...present({ counties, zipCodes }) };
    if (rival !== undefined) refuse(rates, `has another row for some of these days: ${nameRates(rival)}`);
    else if (covered.length > 1 && covered.some((each) => applyRates(each, rates, rules).lacking.length > 0))
      refuse(rates, 'overlaps several stored periods, but lacks some of their rates. Give each period a row');
    else entries = insert(entries, apply(withPeriod(base, rates), rates), plan);
  }

  if (added.length > 0) entries.sort((a, b) => byPeriod(a.premium, b.premium));
  if (rules.removesMissing) entries = entries.filter(({ rates }) => rates !== undefined);
  for (const { premium, rates } of entries) if (rates === undefined) missing.push(nameRates(premium));
  return { premiums: entries.map(({ premium }) => premium), missing, faults };
}

export function nameRates({ ratingArea, validFrom, validTo }: Period): string {
  const from = validFrom === undefined ? '' : ` from ${validFrom}`;
  const to = validTo === undefined ? '' : ` to ${validTo}`;
  return `rating area ${ratingArea}${from}${to}`;
}

const isSamePeriod = (a: Period, b: Period): boolean =>
  a.ratingArea === b.ratingArea && a.validFrom === b.validFrom && a.validTo === b.validTo;

/** Returns the stored periods that stated rates may mean. A table need not repeat their dates. */
function findMatches(stored: readonly Premium[], rates: StatedRates, all: readonly StatedRates[]): Premium[] {
  if (rates.isComplete) return stored.filter((premium) => isSamePeriod(premium, rates));
  const own = stored.filter(({ ratingArea }) => ratingArea === rates.ratingArea);
  const fitting = own.filter(
    ({ validFrom, validTo }) =>
      (rates.validFrom ?? validFrom) === validFrom && (rates.validTo ?? validTo) === validTo,
  );
  const exact = fitting.filter((premium) => rates.dateColumns.every((date) => premium[date] === rates[date]));
  if (exact.length > 0) return exact;
  return fitting.filter((premium) => !all.some((other) => isSamePeriod(other, premium)));
}

const byPeriod = (a: Period, b: Period): number =>
  a.ratingArea - b.ratingArea || (a.validFrom ?? '').localeCompare(b.validFrom ?? '');

const beginsBy = ({ validFrom }: Period, day: string | undefined): boolean =>
  validFrom === undefined || day === undefined || validFrom <= day;

const overlap = (a: Period, b: Period): boolean =>
  a.ratingArea === b.ratingArea && beginsBy(a, b.validTo) && beginsBy(b, a.validTo);

function contradict(a: Period, b: Period): boolean {
  const order = byPeriod(a, b);
  const earlier = order < 0 ? a : b;
  return overlap(a, b) && (order === 0 || earlier.validTo !== undefined);
}

function withPeriod(
  premium: Premium,
  period: Partial<Record<'validFrom' | 'validTo', string | undefined>>,
): Premium {
  const { validFrom: _from, validTo: _to, ...others } = premium;
  return { ...others, ...present({ validFrom: period.validFrom, validTo: period.validTo }) };
}

/** Adds an entry, which takes its days from all others except stated ones that begin later. */
function insert(entries: readonly Entry[], added: Entry, plan: RatedPlan): Entry[] {
  const others: Entry[] = [];
  let parts = [added];
  for (const entry of entries) {
    if (entry.rates !== undefined && byPeriod(added.premium, entry.premium) < 0) {
      parts = parts.flatMap((part) => cutOut(part, entry.premium, plan));
      others.push(entry);
    } else others.push(...cutOut(entry, added.premium, plan));
  }
  return [...others, ...parts];
}

/** Returns what is left of an entry before and after a period. */
function cutOut(entry: Entry, period: Period, plan: RatedPlan): Entry[] {
  const { premium, rates } = entry;
  if (!overlap(premium, period)) return [entry];
  const { validFrom, validTo } = premium;
  const firstDay = validFrom ?? plan.validFrom ?? `${plan.planYear}-01-01`;
  const lastDay = validTo ?? plan.validTo ?? `${plan.planYear}-12-31`;
  const parts: Premium[] = [];
  if (period.validFrom !== undefined && firstDay < period.validFrom)
    parts.push(withPeriod(premium, { validFrom, validTo: addDays(period.validFrom, -1) }));
  if (period.validTo !== undefined && period.validTo < lastDay)
    parts.push(withPeriod(premium, { validFrom: addDays(period.validTo, 1), validTo }));
  return parts.map((part) => ({ premium: part, rates }));
}

function addDays(day: string, days: number): string {
  const date = new Date(day);
  date.setUTCDate(date.getUTCDate() + days);
  return date.toISOString().slice(0, 10);
}
