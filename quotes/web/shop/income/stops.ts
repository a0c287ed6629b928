/** The incomes at which the slider stops. The quote has an exact price for each, so sliding needs no requests. */
import type { IncomeRange } from '../../../../src/plan/types.ts';

export interface Stop {
  readonly income: number;
  /** Where it is on the axis, in whole dollars. */
  readonly at: number;
  readonly netPremium: number | undefined;
  readonly range: IncomeRange;
}

/** How far the axis reaches beyond the outer limits, as shares of the last one. "Coverage gap" needs more than "No credit". */
const [before, after] = [0.22, 0.18];

/** Prices are flat beyond the outer limits, so a distant `own` income is drawn at the edge instead of compressing the axis. */
export function listStops(ranges: readonly IncomeRange[], own: number | undefined): Stop[] {
  const [first, last] = [ranges[1]?.from ?? 0, ranges.at(-1)?.from ?? 0];
  const all = ranges.flatMap((range) =>
    range.prices.map(({ income, netPremium }) => ({ income, netPremium, range })),
  );
  const inside = all.filter(({ income }) => income >= first - before * last && income <= last + after * last);
  const [low, high] = [(inside[0]?.income ?? 0) - 1, (inside.at(-1)?.income ?? 0) + 1];
  return all
    .filter((each) => each.income === own || inside.includes(each))
    .map((each) => ({ ...each, at: Math.round(Math.min(high, Math.max(low, each.income))) }));
}

/** Returns the stop for a slider's new value. An arrow key changes it by 1, which means the next stop that way. */
export function moveTo(stops: readonly Stop[], from: Stop, value: number): Stop {
  if (Math.abs(value - from.at) === 1) return stops[stops.indexOf(from) + value - from.at] ?? from;
  return stops.reduce((best, each) => (Math.abs(each.at - value) < Math.abs(best.at - value) ? each : best));
}
