import type { Query } from './client.ts';
import { toList } from './joins/read-clauses.ts';

/**
 * Returns the score that all hits of a query share, if it requires only joins without scores and filters. Returns
 * undefined for any other query, and for one with a boost, which Elasticsearch rounds in its own way.
 */
export function findConstantScore({ bool, has_child }: Query): number | undefined {
  if (has_child) {
    const { score_mode = 'none', boost } = has_child;
    return score_mode === 'none' && boost === undefined ? 1 : undefined;
  }
  if (bool === undefined || bool.boost !== undefined || toList(bool.should).length > 0) return undefined;
  const scoring = toList(bool.must);
  // Elasticsearch adds a `match_all` to a `bool` that requires nothing.
  if (scoring.length === 0 && toList(bool.filter).length === 0) return undefined;
  let sum = 0;
  for (const clause of scoring) {
    const score = findConstantScore(clause);
    if (score === undefined) return undefined;
    sum += score;
  }
  return sum;
}
