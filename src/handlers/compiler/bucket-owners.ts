/**
 * Lets an inner aggregation read the fields of a parent object, which is called the owner here.
 *
 * A bucket of `linkedPlanServices.linkedService.name` contains the documents of the `linkedService` objects. In an
 * ordinary index, it would contain whole items of `linkedPlanServices`, so that inner aggregations could also read
 * their cost shares. An object that is not a list item corresponds one-to-one to its owner, so such an aggregation can
 * run on the owners without changing any count.
 */
import { tree } from '../../es/generated/tree.ts';
import { mapValues } from '../../es/map-leaves.ts';
import { findRoute, isWithin } from '../../es/paths.ts';
import { listOccurring, occurrences } from './clause-parts.ts';
import type { Schemas } from './compilation.ts';
import { listFields } from './fields.ts';
import type { Clause, GivenAggregation } from './kinds.ts';
import { findInnerRelation, findTarget, type MovedAggregation, readField } from './path-aggregations.ts';
import { resolvePath } from './resolve-path.ts';

/** Gives `movesTo` to each aggregation that can read its fields only from an owner of its objects. */
export function moveToOwners(
  all: Schemas['SearchAggregations'],
  from: string = tree.relation,
): Schemas['SearchAggregations'] {
  return mapValues(all, (given) => {
    const movesTo = findOwner(given, from);
    const moved: MovedAggregation = movesTo === undefined ? given : { ...given, movesTo };
    return given.aggs ? { ...moved, aggs: moveToOwners(given.aggs, findInnerRelation(moved, from)) } : moved;
  });
}

function findOwner(given: GivenAggregation, from: string): string | undefined {
  const owners = listSoleOwners(from);
  // An aggregation whose field is a path already moves to the objects at that path.
  if (owners.length === 0 || findTarget(given, from) !== undefined) return undefined;
  const paths = (given.filter ? listNames(given.filter) : [readField(given) ?? []].flat()).map(resolvePath);
  const reachesAll = (start: string) =>
    paths.every(({ relation, holders }) =>
      relation === undefined ? holders.includes(start) : isWithin(relation, start),
    );
  return reachesAll(from) ? undefined : owners.find(reachesAll);
}

/**
 * Lists the ancestors of a relation (a kind of object), nearest first, up to the first list item or the plan. A list
 * item has none.
 */
function listSoleOwners(relation: string): string[] {
  const [own, outer] = findRoute(relation, tree.relation).up;
  if (own === undefined || own.list) return [];
  const owner = outer?.node.relation ?? tree.relation;
  return [owner, ...listSoleOwners(owner)];
}

/** Lists the fields of a clause, and the paths that it enters. */
function listNames(clause: Clause): string[] {
  const { bool, nested } = clause;
  if (nested) return [nested.path];
  if (!bool) return listFields(clause);
  return occurrences
    .flatMap((name) => listOccurring(bool, name, ''))
    .flatMap((part) => listNames(part.clause));
}
