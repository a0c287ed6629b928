/**
 * Turns the paths in a query into joins. A clause on a path means that some object at that path matches it. For
 * example, a clause on `benefits.copay` becomes a `has_child` on the relation (kind of object) `benefit`.
 */

import type { Query, QueryInnerHits } from '../../es/client.ts';
import { tree } from '../../es/generated/tree.ts';
import { hasChild } from '../../es/lists/clauses.ts';
import { findOwnAmount } from '../../es/own-amounts.ts';
import { nestedRelations } from '../../es/parts.ts';
import { findRoute, splitPath, toPath } from '../../es/paths.ts';
import type { TreeChild } from '../../plan/document/tree.ts';
import { withBoost } from './boosts.ts';
import type { Compilation } from './compilation.ts';
import { chooseScoreMode, inNested, renameFields, type ScoreMode } from './compiled-leaves.ts';
import { compileEntryLeaf, type EntryPlace } from './entry-queries.ts';
import { listFields } from './fields.ts';
import type { Clause } from './kinds.ts';
import { readBoost } from './leaves.ts';
import { resolvePath } from './resolve-path.ts';

/** Where a path is written. */
interface PathPlace {
  readonly at: string;
  /** The relation of the enclosing join; undefined outside of any. */
  readonly relation?: string | undefined;
  /** Whether an enclosing `bool` has already selected the nested document of one custom field. */
  readonly isInEntry?: boolean;
}

/**
 * Compiles a clause without inner clauses, inside the joins that lead to its fields.
 *
 * @param compileLeaf compiles such a clause without renaming its fields, so that its faults point to the request's own
 * names
 */
export function followPaths(
  compilation: Compilation,
  leaf: Clause,
  place: PathPlace,
  compileLeaf: (leaf: Clause) => Query,
): Query {
  const queries = splitByRelation(leaf).map((part) => {
    const [written] = listFields(part);
    if (written === undefined) return compileLeaf(part);
    const { relation } = resolvePath(written);
    const steps = relation === undefined ? [] : listStepsDown(compilation, relation, place);
    compilation.use('clauses', place.at, steps.length);
    const end = {
      at: place.at,
      isInEntry: place.isInEntry,
      relation: relation ?? place.relation ?? tree.relation,
    };
    const query = toIndexedLeaf(compilation, part, compileLeaf(part), end);
    // The amounts in `planCostShares` are copied into the plan's document, so an unscored comparison with one of them
    // does not count as a join.
    const isOwnFilter =
      findOwnAmount(written) !== undefined && !part.exists && chooseScoreMode(query) === 'none';
    if (compilation.isPlanSearch && !isOwnFilter) compilation.use('joins', place.at, steps.length);
    return steps.reduceRight(
      (inner, step) => stepDown(compilation, step, inner, { score_mode: chooseScoreMode(query) }),
      query,
    );
  });
  const [first, ...others] = queries;
  if (first !== undefined && others.length === 0) return first;
  return leaf.multi_match?.type === 'most_fields' ? { bool: { should: queries } } : { dis_max: { queries } };
}

/** Fits a compiled leaf to the documents at the end of its path. */
function toIndexedLeaf(compilation: Compilation, leaf: Clause, compiled: Query, end: EntryPlace): Query {
  const { entry, isObject } = resolvePath(listFields(leaf)[0] ?? '');
  if (entry !== undefined) return compileEntryLeaf(compilation, leaf, compiled, end);
  // `exists` on an object normally tests its ID. Nested documents have none, so any such document matches.
  if (isObject && nestedRelations.includes(end.relation)) return { match_all: readBoost(leaf.exists ?? {}) };
  return renameFields(compiled, (written) => resolvePath(written).field);
}

/** Only a `multi_match` can have fields of several relations. It becomes one clause for each. */
function splitByRelation(leaf: Clause): Clause[] {
  const { multi_match } = leaf;
  if (multi_match === undefined) return [leaf];
  const groups = Map.groupBy(multi_match.fields, (field) => splitPath(field).relation);
  return [...groups.values()].map((fields) => ({ multi_match: { ...multi_match, fields } }));
}

/**
 * Returns the steps to a relation, outermost first. Adds a fault if the relation lies outside of the enclosing join.
 */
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

/** Wraps a query in one `has_child` or `nested`, so that it matches the parents of the objects that it finds. */
export function stepDown(
  compilation: Compilation,
  { node: { relation } }: TreeChild,
  query: Query,
  options: StepOptions,
): Query {
  if (!nestedRelations.includes(relation)) return hasChild(relation, compilation.scope(query), options);
  // Nested documents need no filter on the organization, because the document that contains them already has one.
  return withBoost(inNested(relation, query, options.score_mode), options.boost);
}

interface StepOptions {
  readonly score_mode: ScoreMode;
  readonly boost?: number;
  readonly inner_hits?: QueryInnerHits;
}
