/**
 * Adapts compiled leaves (clauses without inner clauses) to the index. A leaf is first compiled with the field names of
 * the request, so that its faults point to what the client wrote.
 */

import type { Query } from '../../es/client.ts';
import { mapInner } from '../../es/kinds.ts';
import type { Schemas } from './compilation.ts';
import { findTraits } from './kinds.ts';

export type ScoreMode = NonNullable<Schemas['NestedClause']['score_mode']>;

/** Matches the documents that have a nested document which matches `query`. Scores are the same as for a join. */
export function inNested(path: string, query: Query, score_mode: ScoreMode): Query {
  // `ignore_unmapped` is needed because an empty index created by another version may lack the nested field.
  const nested = { path, query, score_mode, ignore_unmapped: true };
  // Without scores, `nested` gives 0, while every other exact clause gives 1.
  return score_mode === 'none' ? { constant_score: { filter: { nested } } } : { nested };
}

/** Replaces the field names in a compiled leaf, which may consist of several clauses. */
export function renameFields(query: Query, toField: (written: string) => string): Query {
  const compound = mapInner(query, (each) => renameFields(each, toField));
  if (compound !== undefined) return compound;
  const [kind = '', options = {}] = Object.entries(query)[0] ?? [];
  const { fieldsIn } = findTraits(query) ?? {};
  if (fieldsIn === 'fields') return { [kind]: { ...options, fields: options.fields.map(toField) } };
  if (fieldsIn === 'field') return { [kind]: { ...options, field: toField(options.field) } };
  const byField = Object.entries(options).map(([path, operand]) => [toField(path), operand]);
  return { [kind]: Object.fromEntries(byField) };
}

/**
 * Returns the `score_mode` for a join around a query: `max` only if scores can differ. Most joins without scores can be
 * replaced by a faster filter on the plan's own document (`es/joins/tokens.ts`).
 */
export const chooseScoreMode = (query: Query): 'max' | 'none' => (hasScores(query) ? 'max' : 'none');

/** Whether a compiled query scores by words or by a boost. */
function hasScores(query: Query = {}): boolean {
  const { bool, has_child, has_parent, nested, dis_max } = query;
  // The boost is an option either of the clause or of its field.
  const [options = {}] = Object.values(query);
  if ([options, ...Object.values(options)].some(({ boost = 1 }) => boost !== 1)) return true;
  if (bool) return [bool.must, bool.should].flat().some((clause) => hasScores(clause));
  if (has_child) return has_child.score_mode !== 'none';
  if (has_parent) return has_parent.score === true;
  return (nested ?? dis_max) !== undefined || findTraits(query)?.countsWords === true;
}
