/**
 * Combines query clauses. A single clause is not wrapped in `bool`, because each `bool` counts toward a search's limits
 * on clauses and depth.
 */
import { isObject, type Json, type JsonObject } from '../../lib/json/value.ts';

export const nothing = (): JsonObject => ({ bool: { must_not: [{ match_all: {} }] } });

/** Matches if all clauses do. An empty list matches nothing, like a text without words. */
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

/** Matches if at least `minimum` clauses do. As in Elasticsearch, `minimum` is ignored if there is only one clause. */
export const someOf = (should: JsonObject[], minimum: number): JsonObject =>
  should.length > 1 && minimum > 1 ? { bool: { should, minimum_should_match: minimum } } : anyOf(should);

/**
 * Merges `term` clauses on the same field into one `terms`. Front ends send a `term` for each checked facet value. The
 * result is equivalent only for alternatives whose scores are not used.
 */
export function mergeTermClauses(
  alternatives: readonly JsonObject[],
  noteOrigin: (merged: JsonObject) => JsonObject,
): JsonObject[] {
  const candidates = alternatives.map((clause) => {
    const [field = '', operand = null] =
      Object.entries(isObject(clause['term']) ? clause['term'] : {})[0] ?? [];
    const value =
      isObject(operand) && Object.keys(operand).length === 1 ? (operand['value'] ?? null) : operand;
    const isPlain = typeof value === 'string' || typeof value === 'number';
    return { clause, field, value, group: isPlain ? `${typeof value} ${field}` : clause };
  });
  return [...Map.groupBy(candidates, ({ group }) => group).values()].flatMap<JsonObject>((same) => {
    const [first, second] = same;
    if (first === undefined || second === undefined) return first?.clause ?? [];
    return noteOrigin({ terms: { [first.field]: same.map(({ value }) => value) } });
  });
}
