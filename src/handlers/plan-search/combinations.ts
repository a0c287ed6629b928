/** Combines translated clauses. A single one stays as it is, because each `bool` counts toward the limits. */
import type { Json, JsonObject } from '../../lib/json/value.ts';

export const nothing = (): JsonObject => ({ bool: { must_not: [{ match_all: {} }] } });

/** Matches if all clauses do. As for a text without words, no clauses match nothing. */
export const allOf = (must: JsonObject[]): JsonObject =>
  must.length > 1 ? { bool: { must } } : (must[0] ?? nothing());

/** Matches if any clause does, with the sum of their scores. */
export const anyOf = (should: JsonObject[]): JsonObject =>
  should.length > 1 ? { bool: { should } } : (should[0] ?? nothing());

/** Matches if any clause does, with the best score. `tieBreaker` is the share of the other scores that is added. */
export function bestOf(should: JsonObject[], tieBreaker: Json = 0): JsonObject {
  if (should.length <= 1) return anyOf(should);
  return { bool: { should, scoresBest: true, ...(tieBreaker !== 0 && { tie_breaker: tieBreaker }) } };
}
