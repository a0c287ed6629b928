/** Whether new rates move a benchmark premium, and with it the tax credit of everyone in those counties. */
import { takeShare, toCents } from '../../../../../../insurance/rules/money.ts';
import type { MarketDeclaration, MarketPositions, Plan } from '../../../../../../src/plan/types.ts';
import { findRate } from './rate-fields.ts';

/** The age for which benchmarks are compared. */
export const benchmarkAge = 21;

type Effect = 'rises' | 'falls' | 'unknown';

/** Returns the EHB share of the plan's earliest rate in a county, in cents. */
function findCounted({ premiums = [], ehbShare }: Plan, county: string): number | undefined {
  const [first] = premiums
    .filter(({ counties = [], zipCodes = {} }) => counties.includes(county) || county in zipCodes)
    .toSorted((a, b) => (a.validFrom ?? '').localeCompare(b.validFrom ?? ''));
  const rate = first && (first.familyPrices?.adult ?? findRate(first, benchmarkAge));
  return rate === undefined || ehbShare === undefined ? undefined : takeShare(toCents(rate), ehbShare);
}

/** The benchmark moves if this plan is the benchmark, or its premium crosses it. */
function findEffect(from: number, to: number, benchmark: number): Effect | undefined {
  if (to < from && from >= benchmark && to < benchmark) return 'falls';
  return to > from && from <= benchmark && to > benchmark ? 'rises' : undefined;
}

/** Returns the rating areas of each effect, for the on-exchange variant of a silver plan. */
export function findBenchmarkMoves(
  before: Plan,
  after: Plan,
  { ratingAreas }: Pick<MarketPositions, 'ratingAreas'>,
  { benchmarkPlans }: MarketDeclaration,
): Record<Effect, number[]> {
  const moves: Record<Effect, number[]> = { rises: [], falls: [], unknown: [] };
  const counts = (county: string) =>
    benchmarkPlans?.some(
      ({ objectIds, counties }) =>
        objectIds.includes(before.objectId) && (counties?.includes(county) ?? true),
    ) ?? true;
  for (const { ratingArea, benchmarks } of ratingAreas)
    for (const { counties, premium } of benchmarks)
      for (const county of counties.filter(counts)) {
        const [from, to] = [findCounted(before, county), findCounted(after, county)];
        if (from === to && before.ehbShare !== undefined) continue;
        const isKnown = from !== undefined && to !== undefined && premium !== undefined;
        const effect = isKnown ? findEffect(from, to, toCents(premium)) : 'unknown';
        if (effect !== undefined && !moves[effect].includes(ratingArea)) moves[effect].push(ratingArea);
      }
  return moves;
}

export function describeMoves({ rises, falls, unknown }: Record<Effect, number[]>): string {
  const name = (areas: readonly number[]) =>
    `rating area${areas.length > 1 ? 's' : ''} ${new Intl.ListFormat('en-US').format(areas.map(String))}`;
  const sentences = [
    falls.length > 0 &&
      `This lowers the benchmark in ${name(falls)}. Tax credits there fall, so shoppers in other plans pay more.`,
    rises.length > 0 &&
      `This raises the benchmark in ${name(rises)}. Tax credits there rise for shoppers in all plans.`,
    unknown.length > 0 &&
      `The benchmark in ${name(unknown)} is unknown, so the effect on tax credits is, too.`,
  ];
  return sentences.filter(Boolean).join(' ') || 'This moves no benchmark, so tax credits stay the same.';
}
