/**
 * A relation is a kind of object in a plan. The "later" relations, such as `benefit`, were added after the first
 * release, and are opt-in: their objects are hits only if a search asks for them, because older clients do not expect
 * such hits.
 */
import type { Query } from '../../es/client.ts';
import { listFields, listRelationsWith } from './fields.ts';

/** The relations of the first release. Adding one here would give existing clients hits that they do not expect. */
const firstRelations = [
  'plan',
  'planCostShare',
  'linkedPlanService',
  'linkedService',
  'planserviceCostShare',
];

export const isLater = (relation: string): boolean => !firstRelations.includes(relation);

/** Returns the later relations that have a field; none if a relation of the first release has it, too. */
export function listOwners(field: string): readonly string[] {
  const relations = listRelationsWith(field);
  return relations.every(isLater) ? relations : [];
}

/** Returns the later relations that a compiled query opts in to, by searching a field that only they have. */
export const listAsked = (query: Query): string[] =>
  listLeaves(query).flatMap(listFields).flatMap(listOwners);

/**
 * Returns the clauses of a compiled query that select objects by ID or `objectType`. An object that matches such a
 * clause may be a hit even if its relation is opt-in. For example, a search for a benefit's ID finds that benefit, but
 * does not opt in to all other benefits.
 */
export function listIdentifying(query: Query): Query[] {
  return listLeaves(query).flatMap((leaf) => {
    const { ids, multi_match } = leaf;
    const fields = listFields(leaf).filter((field) => identifies(leaf, field));
    if (fields.length === 0 && ids === undefined) return [];
    return [multi_match === undefined ? leaf : { multi_match: { ...multi_match, fields } }];
  });
}

function identifies({ exists, prefix, term, terms }: Query, field: string): boolean {
  if (exists !== undefined) return false;
  // A `term` or `terms` on `objectType` is not treated as identifying, because it already opts in to the whole
  // relation. Nor is a `prefix` on an ID: a benefit's ID can begin with its plan's ID, so a search for the plan would
  // also return its benefits.
  if (field === 'objectType') return (term ?? terms) === undefined;
  return (field === '_id' || field === 'objectId') && prefix === undefined;
}

/**
 * If a compiled query requires a field that only later relations have, returns those relations. Returns an empty list
 * if other objects can match the query, too.
 */
export function listNeeded(query: Query): readonly string[] {
  const joinAll = (lists: readonly (readonly string[])[]) =>
    lists.every((list) => list.length > 0) ? lists.flat() : [];
  const fields = listFields(query);
  if (fields.length > 0) return joinAll(fields.map(listOwners));
  const { required, choices } = listParts(query);
  return required.map(listNeeded).find((list) => list.length > 0) ?? joinAll(choices.map(listNeeded));
}

/** Returns the relations of the children that every hit must have. */
export const listRequiredChildren = (query: Query): string[] =>
  query.has_child ? [query.has_child.type] : listParts(query).required.flatMap(listRequiredChildren);

/** Returns the clauses that every hit must match, and those of which it must match some. */
function listParts({ bool, dis_max, constant_score }: Query): {
  readonly required: Query[];
  readonly choices: Query[];
} {
  const { must = [], filter = [], should = dis_max?.queries ?? [], minimum_should_match } = bool ?? {};
  const required = [must, filter, constant_score?.filter].flat().filter((clause) => clause !== undefined);
  const isOptional = required.length > 0 && !minimum_should_match;
  return { required, choices: isOptional ? [] : [should].flat().filter((clause) => clause !== undefined) };
}

/** Returns the innermost clauses that can make an object a hit. */
function listLeaves(query: Query): Query[] {
  const parts = Object.values(listParts(query)).flat();
  return parts.length === 0 ? [query] : parts.flatMap(listLeaves);
}
