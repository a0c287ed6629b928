/** How a deliberate change of a plan changes the plans that decide its market's benchmark. */

import { countsTowardBenchmark, findKind, isYes } from '../kind.ts';
import { listSoldCounties } from '../rates/stated-rates.ts';
import type { MarketMove, MarketName, Plan } from '../types.ts';
import type { DeclaredPlans } from './declaration.ts';

export type { MarketMove };

/** A version is undefined if the plan does not exist. */
export function listMarketMoves(
  objectId: string,
  before: Plan | undefined,
  after: Plan | undefined,
): MarketMove[] {
  const [from, to] = [before && findCountingMarket(before), after && findCountingMarket(after)];
  const isSameMarket = from?.state === to?.state && from?.planYear === to?.planYear;
  const kept = new Set(listSoldCounties(after ?? {}));
  const stays = isSameMarket && listSoldCounties(before ?? {}).every((county) => kept.has(county));
  const moves: MarketMove[] = [];
  if (from !== undefined && !stays) moves.push({ objectId, market: from, direction: 'leaves' });
  if (to !== undefined && !isSameMarket) moves.push({ objectId, market: to, direction: 'enters' });
  return moves;
}

/** Fictional plans never move: the declaration of an example market must not come to vouch for real plans. */
function findCountingMarket(plan: Plan): MarketName | undefined {
  const { _org: org, state, planYear, attributes } = plan;
  const counts = countsTowardBenchmark(findKind(plan)) && !isYes(attributes?.['fictional']);
  return counts && state !== undefined && planYear !== undefined ? { org, state, planYear } : undefined;
}

/** Returns the plans that become optional through moves in one market. Only a declared market has any. */
export function listNewlyOptional(
  { benchmarkPlans = [] }: DeclaredPlans,
  moves: readonly MarketMove[],
): string[] {
  if (benchmarkPlans.length === 0) return [];
  const declared = new Set(benchmarkPlans.flatMap(({ objectIds }) => objectIds));
  return moves
    .filter(({ objectId, direction }) => direction === 'enters' || declared.has(objectId))
    .map(({ objectId }) => objectId);
}
