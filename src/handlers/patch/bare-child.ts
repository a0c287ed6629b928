/**
 * A patch must have the structure of the whole plan, but people often send only the child object that they want to
 * change, such as one service.
 */
import { tree } from '../../es/generated/tree.ts';
import { findRoute, nodes } from '../../es/paths.ts';
import { findSchema, listRelationsOfType } from '../../es/plan-schema.ts';
import type { JsonObject } from '../../lib/json/value.ts';
import { listNodes } from '../../plan/document/tree.ts';

/** Returns the remedy for a refused patch that looks like one of the plan's children; undefined for any other. */
export function adviseOnBareChild(patch: JsonObject, plan: JsonObject): string | undefined {
  const relations = guessRelations(patch, plan);
  if (relations.length === 0 || relations.includes(tree.relation)) return undefined;
  const bodies = relations.map(showInPlan).join(' or ');
  // The message names the content type, because as a merge patch, the body would drop the other items of a list.
  return `The patch looks like one object of a plan. Put it in its place, and send that as application/json: ${bodies}.`;
}

/**
 * Guesses which kinds of objects (relations) the patch could be. It tries the patch's `objectId` first, then its
 * `objectType`, and last the names of its properties.
 */
function guessRelations(patch: JsonObject, plan: JsonObject): string[] {
  const stored = listNodes(tree, plan).find(({ id }) => id === patch['objectId']);
  const { objectType } = patch;
  if (stored !== undefined && objectType !== plan['objectType']) return [stored.relation];
  if (objectType !== undefined) return listRelationsOfType(objectType);
  const names = Object.keys(patch);
  return nodes
    .map(({ relation }) => relation)
    .filter((relation) => names.every((name) => findSchema(relation, name) !== undefined));
}

/** Returns the outline of a patch for one object, such as `{"benefits":[{…}]}`. */
function showInPlan(relation: string): string {
  return findRoute(tree.relation, relation).down.reduceRight((inner, { property, list }, depth) => {
    const id = depth === 0 ? '' : '"objectId":"…",';
    return `{${id}"${property}":${list ? `[${inner}]` : inner}}`;
  }, '{…}');
}
