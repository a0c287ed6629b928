/** Turns the paths in a query into joins. A clause on a path means that some object at that path matches it. */

import type { Query } from '../../es/client.ts';
import { mapBool } from '../../es/joins/read-clauses.ts';
import { hasChild } from '../../es/lists/clauses.ts';
import { findRoute, splitPath, toPath } from '../../es/paths.ts';
import type { TreeChild } from '../../plan/document/tree.ts';
import type { Compilation } from './compilation.ts';
import { listFields } from './fields.ts';
import { type Clause, findTraits } from './kinds.ts';

/** Where a path is written. */
interface PathPlace {
  readonly at: string;
  /** The relation of the enclosing join; undefined outside of any. */
  readonly relation?: string | undefined;
}

/**
 * Compiles a clause without inner clauses, inside the joins that lead to its fields.
 *
 * @param compileLeaf compiles such a clause as it is written, so that its faults point to the request's own names
 */
export function followPaths(
  compilation: Compilation,
  leaf: Clause,
  place: PathPlace,
  compileLeaf: (leaf: Clause) => Query,
): Query {
  const queries = splitByRelation(leaf).map((part) => {
    const [field = ''] = listFields(part);
    const { relation } = splitPath(field);
    if (relation === undefined) return compileLeaf(part);
    const steps = listStepsDown(compilation, relation, place);
    compilation.use('clauses', place.at, steps.length);
    const query = withoutPaths(compileLeaf(part));
    const options = { score_mode: chooseScoreMode(query) };
    return steps.reduceRight(
      (inner, { node }) => hasChild(node.relation, compilation.scope(inner), options),
      query,
    );
  });
  const [first, ...others] = queries;
  if (first !== undefined && others.length === 0) return first;
  return leaf.multi_match?.type === 'most_fields' ? { bool: { should: queries } } : { dis_max: { queries } };
}

/** Only a `multi_match` can have fields of several relations. It becomes one clause for each. */
function splitByRelation(leaf: Clause): Clause[] {
  const { multi_match } = leaf;
  if (multi_match === undefined) return [leaf];
  const groups = Map.groupBy(multi_match.fields, (field) => splitPath(field).relation);
  return [...groups.values()].map((fields) => ({ multi_match: { ...multi_match, fields } }));
}

/** Returns the steps to a relation, outermost first. Adds a fault if that lies outside of the enclosing join. */
export function listStepsDown(
  compilation: Compilation,
  relation: string,
  place: PathPlace,
): readonly TreeChild[] {
  const start = compilation.startPath(place.relation);
  const { up, down } = findRoute(start, relation);
  if (up.length > 0) {
    compilation.fault(
      place.at,
      `is about ${toPath(relation)}, which is not inside ${toPath(start)}; move it out of the enclosing join or aggregation`,
    );
  }
  return down;
}

/** Replaces the paths in a compiled leaf by the fields at their ends. A leaf may have become several alternatives. */
function withoutPaths(query: Query): Query {
  const toField = (path: string) => splitPath(path).field;
  const { bool, dis_max } = query;
  if (bool) return mapBool(bool, withoutPaths) ?? query;
  if (dis_max)
    return { dis_max: { ...dis_max, queries: dis_max.queries.map((each = {}) => withoutPaths(each)) } };
  const [kind = '', options = {}] = Object.entries(query)[0] ?? [];
  const { fieldsIn } = findTraits(query) ?? {};
  if (fieldsIn === 'fields') return { [kind]: { ...options, fields: options.fields.map(toField) } };
  if (fieldsIn === 'field') return { [kind]: { ...options, field: toField(options.field) } };
  const byField = Object.entries(options).map(([path, operand]) => [toField(path), operand]);
  return { [kind]: Object.fromEntries(byField) };
}

/** A join passes on its best score only if scores can differ. Without scores, most joins are answered from tokens. */
export const chooseScoreMode = (query: Query): 'max' | 'none' => (hasScores(query) ? 'max' : 'none');

/** Whether a compiled query scores by words or by a boost. */
function hasScores(query: Query = {}): boolean {
  const { bool, has_child, has_parent, dis_max } = query;
  // The boost is an option either of the clause or of its field.
  const [options = {}] = Object.values(query);
  if ([options, ...Object.values(options)].some(({ boost = 1 }) => boost !== 1)) return true;
  if (bool) return [bool.must, bool.should].flat().some((clause) => hasScores(clause));
  if (has_child) return has_child.score_mode !== 'none';
  if (has_parent) return has_parent.score === true;
  return dis_max !== undefined || findTraits(query)?.countsWords === true;
}
