/**
 * Finds the parts of a valid search that can have no effect. Most are misplaced: they name a field that the objects in
 * their position never have, such as the `deductible` of a plan, which is in its `planCostShares`. So this module walks
 * the request, and tracks which relations (kinds of objects, such as `plan` or `benefit`) are possible at each place.
 * Required clauses, joins, and buckets narrow that set.
 */

import { tree } from '../../es/generated/tree.ts';
import { findOwnAmount } from '../../es/own-amounts.ts';
import { isWithin, splitPath, toPath } from '../../es/paths.ts';
import { type Part, splitBool } from './clause-parts.ts';
import { type Advice, member, type Schemas } from './compilation.ts';
import { listFields, listParents, toRelation, toRelationWithin } from './fields.ts';
import { describeImpossibleValue, findContradiction } from './impossible-values.ts';
import type { SearchInput } from './input.ts';
import { type Clause, type LeafKind, readAggregation, readClause } from './kinds.ts';
import { findInnerRelation, findTarget } from './path-aggregations.ts';
import { findSelected, intersect, listHolders, listPossible, type Relations } from './possible-relations.ts';
import { findPath } from './resolve-path.ts';
import { listNamedSource, readCriterion } from './result-options.ts';

/** The objects that a part of a search is about. */
interface Scope {
  /** The relations that the objects can have. Never empty. */
  readonly relations: Relations;
  /** The relation at which paths start. */
  readonly start: string;
}

const maxTexts = 3;

/** @param hits the relations that can be hits, whatever the query is */
export function listAdvice(request: SearchInput, hits: Relations): Advice[] {
  const { query = { match_all: {} }, post_filter, sort = [], aggs = {} } = request;
  const scope = { relations: hits, start: tree.relation };
  const found = narrow(scope, listPossible(query, scope.start));
  return [
    ...checkClause({ clause: query, at: '/query' }, scope),
    ...(post_filter ? checkClause({ clause: post_filter, at: '/post_filter' }, scope) : []),
    ...sort.flatMap(checkSortFilter),
    ...checkSortAndSource(request, '', found),
    ...checkAggregations(aggs, '/aggs', found),
  ];
}

/** Returns the value of `Search-Advice`. Its strings can have only printable ASCII (RFC 9651 §3.3.3). */
export const toAdviceHeader = (advice: readonly Advice[]): string =>
  advice
    .slice(0, maxTexts)
    .map(({ pointer, detail }) => JSON.stringify(`${pointer} ${detail}`.replaceAll(/[^ -~]/g, '?')))
    .join(', ');

const enter = (relation: string): Scope => ({ relations: [relation], start: relation });

/**
 * Narrows a scope to the `possible` relations. If none would remain, which happens with a misplaced part, the scope
 * stays unchanged, so that no other part is blamed.
 */
function narrow(scope: Scope, possible: Relations): Scope {
  const relations = intersect(scope.relations, possible);
  return relations.length === 0 ? scope : { ...scope, relations };
}

function checkClause({ clause, at }: Part, scope: Scope): Advice[] {
  if (clause.bool) return checkBool(clause.bool, member(at, 'bool'), scope);
  const detail = describeImpossibleValue(clause);
  if (detail !== undefined) return [{ pointer: at, detail, isMisplaced: false }];
  const fields = findSelected(clause) === undefined ? listFields(clause) : [];
  const child = clause.has_child && toRelationWithin(clause.has_child.type, scope.start);
  return [
    ...checkPlace(at, scope, listPossible(clause, scope.start), { fields, child }),
    ...checkBesidePath(clause, at, scope),
    ...checkJoin(clause, at, scope),
  ];
}

/**
 * Checks each field of a `multi_match` that has a path among its fields. One applicable field is enough for the clause,
 * but its author may not know that a path such as `benefits.name` limits the hits to plans, which rules out a child's
 * field such as `name`.
 */
function checkBesidePath(clause: Clause, at: string, scope: Scope): Advice[] {
  const fields = clause.multi_match?.fields ?? [];
  if (fields.every((field) => splitPath(field).relation === undefined)) return [];
  return fields
    .flatMap((field, index) =>
      checkPlace(`${at}/multi_match/fields/${index}`, scope, listHolders(field, scope.start), {
        fields: [field],
      }),
    )
    .map((advice) => ({ ...advice, isMisplaced: false }));
}

function checkBool(bool: Schemas['BoolClause'], at: string, outer: Scope): Advice[] {
  const { required, choices, minChoices, excluded } = splitBool(bool, at);
  const advice: Advice[] = [];
  if (minChoices > choices.length) {
    const detail = 'is more than the number of clauses in should; lower it';
    advice.push({ pointer: member(at, 'minimum_should_match'), detail, isMisplaced: false });
  }
  const contradiction = findContradiction(required, outer.start);
  if (contradiction !== undefined) {
    const detail = 'requires a second value of a field that has only one; to allow either, use terms';
    advice.push({ pointer: contradiction.at, detail, isMisplaced: false });
  }
  // Of two clauses that exclude each other, the one that ranks later is blamed. A clause that names a relation ranks
  // first, because it says best what the author is looking for. Clauses that plans can match come next.
  const rank = ({ clause }: Part) => {
    if (findSelected(clause) !== undefined) return 0;
    return listPossible(clause, outer.start).includes(tree.relation) ? 1 : 2;
  };
  const narrowing = outer.relations.length > 1 ? required.toSorted((a, b) => rank(a) - rank(b)) : [];
  const scope = narrowing.reduce(
    (left, { clause }) => narrow(left, listPossible(clause, outer.start)),
    outer,
  );
  // Excluding a relation that is not there does no harm.
  const conditions = excluded.filter(({ clause }) => !findSelected(clause)?.length);
  // A second `objectType` is a contradiction, and so does not count as misplaced, too.
  const parts = [...required, ...choices, ...conditions].filter(
    (part) => part !== contradiction || findSelected(part.clause) === undefined,
  );
  return [...advice, ...parts.flatMap((part) => checkClause(part, scope))];
}

function checkJoin(clause: Clause, at: string, { start }: Scope): Advice[] {
  const { kind, options } = readClause(clause);
  const check = (join: Pick<Schemas['NestedClause'], 'query' | 'inner_hits'>, relation = start) => [
    ...checkClause({ clause: join.query, at: `${at}/${kind}/query` }, enter(relation)),
    ...checkSortAndSource(join.inner_hits ?? {}, `${at}/${kind}/inner_hits`, enter(relation)),
  ];
  if (kind === 'nested') return check(options, splitPath(options.path).relation);
  if (kind === 'has_child') return check(options, toRelationWithin(options.type, start));
  if (kind === 'has_parent') return check(options, toRelation(options.parent_type));
  kind satisfies LeafKind | 'bool';
  return [];
}

function checkSortFilter(criterion: Schemas['SearchSort'][number], index: number): Advice[] {
  const [name, { filter }] = readCriterion(criterion);
  if (filter === undefined) return [];
  return checkClause(
    { clause: filter, at: `/sort/${index}/${name}/filter` },
    enter(splitPath(name).relation ?? tree.relation),
  );
}

/** Checks the options of hits or inner hits. */
function checkSortAndSource(
  { sort = [], _source, highlight }: Schemas['SearchInnerHits'],
  at: string,
  scope: Scope,
) {
  const advice = sort.flatMap((criterion, index) => {
    const [field] = readCriterion(criterion);
    return checkPlace(`${at}/sort/${index}`, scope, listHolders(field, scope.start), {
      fields: [field],
      isSort: true,
    });
  });
  const shown = { _source: listNamedSource(_source), highlight: Object.keys(highlight?.fields ?? {}) };
  for (const [option, fields] of Object.entries(shown)) {
    const absent = fields.find(
      (field) => intersect(scope.relations, listHolders(field, scope.start)).length === 0,
    );
    if (absent === undefined) continue;
    const remedy = findWayToShow(scope, listHolders(absent, scope.start));
    const detail = `names ${absent}, which is not in ${describe(scope.relations)}; ${remedy}`;
    advice.push({ pointer: member(at, option), detail, isMisplaced: false });
  }
  return advice;
}

/** Returns advice on how to get a field that the hits lack. `holders` are the relations that have the field. */
function findWayToShow(scope: Scope, holders: Relations): string {
  const paths = listInside(scope, holders).map((relation) => toPath(relation));
  const isAbove = holders.some((holder) => scope.relations.some((relation) => isWithin(relation, holder)));
  if (paths.length === 0 && !isAbove) return `leave it out, or search for ${describe(holders)}`;
  const join = paths.length > 0 ? `nested with the path ${paths.join(' or ')}` : 'has_parent';
  return `add ${join} to their query, with inner_hits of its own`;
}

function checkAggregations(all: Schemas['SearchAggregations'], within: string, scope: Scope): Advice[] {
  return Object.entries(all).flatMap(([name, given]) => {
    const at = member(within, name);
    const { kind, options } = readAggregation(given);
    const checkInner = (inner: Scope) => checkAggregations(given.aggs ?? {}, member(at, 'aggs'), inner);
    const moved = enter(findInnerRelation(given, scope.start) ?? scope.start);
    if (kind === 'filter') {
      const tested = moved.start === scope.start ? scope : moved;
      const own = checkClause({ clause: options, at: member(at, 'filter') }, tested);
      return [...own, ...checkInner(narrow(tested, listPossible(options, tested.start)))];
    }
    if (kind === 'nested' || kind === 'reverse_nested' || findTarget(given, scope.start))
      return checkInner(moved);
    if (kind === 'children')
      return [
        ...checkPlace(at, scope, listParents(moved.start), { child: moved.start }),
        ...checkInner(moved),
      ];
    if (kind === 'parent')
      return [
        ...checkPlace(at, scope, [toRelationWithin(options.type, scope.start)], {}),
        ...checkInner(moved),
      ];
    const { field } = options;
    const holders = listHolders(field, scope.start);
    // The bucket for missing values also has the objects that never have the field.
    const inBuckets = given.terms?.missing === undefined ? narrow(scope, holders) : scope;
    return [...checkPlace(at, scope, holders, { fields: [field] }), ...checkInner(inBuckets)];
  });
}

/** What a part of a search refers to: fields, or the relation of the children that it joins. */
interface Wanted {
  readonly fields?: readonly string[];
  readonly child?: string | undefined;
  readonly isSort?: boolean;
}

/** Reports a part of the search if it applies to none of the objects in its scope. */
function checkPlace(pointer: string, scope: Scope, possible: Relations, wanted: Wanted): Advice[] {
  if (intersect(scope.relations, possible).length > 0) return [];
  const relations = [...new Set(possible)];
  const problem = `applies only to ${describe(relations)}, but here the search has only ${describe(scope.relations)}`;
  return [{ pointer, detail: `${problem}; ${findRemedy(scope, relations, wanted)}`, isMisplaced: true }];
}

const listInside = (scope: Scope, relations: Relations) =>
  relations.filter((relation) => scope.relations.some((outer) => isWithin(relation, outer)));

function findRemedy(scope: Scope, possible: Relations, { fields = [], child, isSort }: Wanted): string {
  const inside = listInside(scope, possible);
  const [first] = inside;
  if (first === undefined && scope.start === tree.relation)
    return "to find plans, write every field as its path in the plan's JSON, such as benefits.code. In a join, name the property, such as planserviceCostShares";
  const ownPath = toPath(scope.start, fields[0] ?? '');
  if (first === undefined && findPath(ownPath)?.isPart) return `write ${ownPath}`;
  if (first === undefined)
    return 'move it out of its nested or join, or go up with reverse_nested in an aggregation, or at /v1/search with has_parent';
  const paths = fields.flatMap((field) =>
    intersect(inside, listHolders(field, scope.start)).map((relation) => toPath(relation, field)),
  );
  if (isSort) return findWayToSort(paths);
  if (paths.length > 0) return `write ${paths.join(' or ')}`;
  if (child !== undefined) return `use nested with the path ${toPath(child)}`;
  return `put it in nested with the path ${toPath(first)}, or to find those objects themselves, leave out paths and conditions on plans`;
}

/**
 * Returns advice for a misplaced sort. A name such as `copay` can mean the plan's own amount or a service's, so the
 * advice covers both.
 */
function findWayToSort(paths: readonly string[]): string {
  const { own, others } = Object.groupBy(paths, (path) => (findOwnAmount(path) ? 'own' : 'others'));
  const relations = others?.map((path) => splitPath(path).relation);
  const ways = [
    ...(own ? [`for the plan's own amount, write ${own.join(' or ')}`] : []),
    ...(relations
      ? [`to sort the objects that have it, search for the relation ${relations.join(' or ')} at /v1/search`]
      : []),
  ];
  return ways.join('; ');
}

const describe = (relations: Relations) =>
  relations.map((relation) => toPath(relation) || 'plans').join(' and ');
