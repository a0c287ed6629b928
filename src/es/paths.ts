/** A path names an object or a field as a plan's JSON does, such as `linkedPlanServices.linkedService.name`. */

import type { TreeChild, TreeNode } from '../plan/document/tree.ts';
import { paths } from './generated/mapping.ts';
import { tree } from './generated/tree.ts';
import { nestedRelations, partsByRelation } from './parts.ts';

/** The way through a plan's tree between two kinds of object: `up` to their common ancestor, and then `down`. */
export interface Route {
  readonly up: readonly TreeChild[];
  readonly down: readonly TreeChild[];
}

/** Returns an object's lists of nested documents, such as `otherTiers`, which paths treat like children. */
const listNested = (owner: string): TreeChild[] =>
  (partsByRelation.get(owner)?.lists ?? []).map(({ property, relation }) => ({
    property,
    list: true,
    node: { relation, id: tree.id, fields: [], constants: {}, children: [] },
  }));

const listSteps = (node: TreeNode, steps: readonly TreeChild[]): [string, readonly TreeChild[]][] => [
  [node.relation, steps],
  ...[...node.children, ...listNested(node.relation)].flatMap((child) =>
    listSteps(child.node, [...steps, child]),
  ),
];

/** The steps from the plan to each relation. */
const stepsByRelation = new Map(listSteps(tree, []));
const relationsByPath = new Map<string, string>(Object.entries(paths));
for (const [path, owner] of [['', tree.relation] as const, ...relationsByPath]) {
  for (const { property, node } of listNested(owner))
    relationsByPath.set(path === '' ? property : `${path}.${property}`, node.relation);
}

/** The plan, and every kind of object in it that has an ID. */
export const nodes: readonly TreeNode[] = [...stepsByRelation.values()]
  .map((steps) => steps.at(-1)?.node ?? tree)
  .filter(({ relation }) => !nestedRelations.includes(relation));

/** Returns the whole path of a relation's objects, or of one of their fields. The path of the plan itself is empty. */
export function toPath(relation: string, field?: string): string {
  const properties = findRoute(tree.relation, relation).down.map(({ property }) => property);
  return (field === undefined ? properties : [...properties, field]).join('.');
}

/**
 * Returns the relation that a path leads to, and the field there. The path of an object stands for its ID, which every
 * object has. A name that is no path, such as `copay` or `planName.keyword`, has no relation.
 */
export function splitPath(name: string): { readonly relation?: string; readonly field: string } {
  for (let end = name.length; end > 0; end = name.lastIndexOf('.', end - 1)) {
    const relation = relationsByPath.get(name.slice(0, end));
    if (relation !== undefined) return { relation, field: name.slice(end + 1) || tree.id };
  }
  return { field: name };
}

export function findRoute(from: string, to: string): Route {
  const start = stepsByRelation.get(from) ?? [];
  const end = stepsByRelation.get(to) ?? [];
  return {
    up: start.filter((step) => !end.includes(step)).toReversed(),
    down: end.filter((step) => !start.includes(step)),
  };
}

/** Whether the objects of a relation are those of `outer`, or lie somewhere inside them. */
export const isWithin = (relation: string, outer: string): boolean =>
  findRoute(outer, relation).up.length === 0;

/** Returns the property from which a field is indexed: `name` for both `name` and `name.keyword`. */
export const withoutKeyword = (field: string): string => field.replace(/\.keyword$/, '');
