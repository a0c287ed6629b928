/**
 * A *brief* plan leaves out something that can be supplied: `_org`, `objectType`, the IDs of children, `creationDate`,
 * or an empty `linkedPlanServices`. This makes it *whole*, as all stored plans are.
 *
 * The same brief plan must give the same whole plan when it is written again, so that it keeps its revision.
 */
import { isObject, type Json, type JsonObject } from '../../lib/json/value.ts';
import { forEachPossibleNode, type TreeChild, type TreeNode } from '../document/tree.ts';
import type { Plan, PlanInput } from '../types.ts';
import { NewIds } from './new-id.ts';
import { groupByMarks, listChildren, listWantedMarks, markRanks, toLabel } from './same-child.ts';

/** Where the values come from that a plan leaves out. */
export interface Supplies {
  /** The plan that is replaced. It passes on its `_org`, its `creationDate`, and the IDs of its children. */
  readonly stored?: Plan | undefined;
  /** The writer's organization, for a new plan. */
  readonly org: string;
  /** The time of the write. Its day in UTC is the `creationDate` of a new plan. */
  readonly now: Date;
}

/** Returns whether a plan that the schema `PlanInput` accepts leaves nothing out. */
export function isWhole(tree: TreeNode, input: PlanInput): input is Plan {
  if (input.creationDate === undefined || input.linkedPlanServices === undefined) return false;
  return isWholeObject(tree, asJson(input));
}

/** Every write of a whole plan runs this, so it allocates as little as it can. */
function isWholeObject(node: TreeNode, object: JsonObject): boolean {
  if (object['_org'] === undefined || object['objectId'] === undefined) return false;
  for (const name in node.constants) if (object[name] === undefined) return false;
  for (const child of node.children)
    for (const each of listChildren(object, child)) if (!isWholeObject(child.node, each)) return false;
  return true;
}

/**
 * Returns the whole plan, and leaves `input` unchanged. Whatever `input` states is kept in its place, even if it is
 * invalid, so the faults of the result have the same JSON pointers in both.
 */
export function completePlan(tree: TreeNode, input: PlanInput, { stored, org, now }: Supplies): Plan {
  const plan = copyTree(tree, asJson(input));
  supply(plan, {
    _org: stored?._org ?? org,
    creationDate: stored?.creationDate ?? now.toISOString().slice(0, 10),
    linkedPlanServices: [],
  });
  // All stored IDs are passed on before any new one is made. Otherwise, a new child could take one of them.
  const ids = listStatedIds(tree, plan);
  if (stored !== undefined) passOnIds(tree, plan, asJson(stored), ids);
  supplyTheRest(tree, plan, new NewIds(ids));
  // `PlanInput` requires all that `Plan` does, except what has now been supplied.
  return plan as unknown as Plan;
}

/** Plans are JSON, but the compiler does not know that of their generated types. */
const asJson = (plan: PlanInput) => plan as unknown as JsonObject;

/** Copies an object and its children. Other values, such as rates, are shared with the original. */
function copyTree(node: TreeNode, object: JsonObject): JsonObject {
  const copied = { ...object };
  for (const { property, node: inner } of node.children) {
    const value = object[property];
    const copyChild = (child: Json): Json => (isObject(child) ? copyTree(inner, child) : child);
    if (value !== undefined)
      copied[property] = Array.isArray(value) ? value.map(copyChild) : copyChild(value);
  }
  return copied;
}

function supply(object: JsonObject, values: JsonObject): void {
  for (const name in values) if (object[name] === undefined) object[name] = values[name] ?? null;
}

/** Lists the IDs that a plan, or a part of one, states. */
export function listStatedIds(tree: TreeNode, plan: unknown): Set<string> {
  const ids = new Set<string>();
  forEachPossibleNode(tree, plan, (_pointer, { objectId }) => {
    if (typeof objectId === 'string') ids.add(objectId);
  });
  return ids;
}

/**
 * Gives each child without an ID that of the same child in `stored`.
 *
 * @param ids those that the plan has so far, which cannot be passed on again. This adds to them
 */
function passOnIds(node: TreeNode, object: JsonObject, stored: JsonObject, ids: Set<string>): void {
  for (const child of node.children) {
    const [children, before] = [listChildren(object, child), listChildren(stored, child)];
    const [[only], [onlyBefore]] = [children, before];
    if (child.list) pairItems(child.node, children, before, ids);
    else if (only !== undefined && onlyBefore !== undefined) passOnId(only, onlyBefore, ids);
    if (child.node.children.length === 0) continue;
    const beforeById = new Map(before.map((each) => [each['objectId'], each]));
    for (const each of children) {
      const same = beforeById.get(each['objectId']);
      if (same !== undefined) passOnIds(child.node, each, same, ids);
    }
  }
}

/** Passes on the IDs of a list. A surer mark comes first for all items, and equal marks are paired in order. */
function pairItems(node: TreeNode, items: JsonObject[], before: JsonObject[], ids: Set<string>): void {
  const wanting = items
    .filter(({ objectId }) => objectId === undefined)
    .map((item) => ({ item, marks: listWantedMarks(node, item) }));
  if (wanting.length === 0) return;
  const groups = groupByMarks(node, before);
  for (const rank of markRanks) {
    for (const { item, marks } of wanting) {
      const candidates = groups.get(marks[rank] ?? '') ?? [];
      while (item['objectId'] === undefined && candidates.length > 0)
        passOnId(item, candidates.shift() ?? {}, ids);
    }
  }
}

/** Does nothing if the child has an ID, or if another object has the stored one. */
function passOnId(child: JsonObject, { objectId }: JsonObject, ids: Set<string>): void {
  if (child['objectId'] !== undefined || typeof objectId !== 'string' || ids.has(objectId)) return;
  child['objectId'] = objectId;
  ids.add(objectId);
}

/** Supplies an object's constants, and its children's `_org` and new IDs. */
function supplyTheRest(
  node: TreeNode,
  object: JsonObject,
  newIds: NewIds,
  org = object['_org'] ?? null,
): void {
  if (object['_org'] === undefined) object['_org'] = org;
  supply(object, node.constants);
  for (const child of node.children) {
    for (const each of listChildren(object, child)) {
      if (each['objectId'] === undefined)
        each['objectId'] = newIds.make(String(object['objectId']), toEnding(child, each));
      supplyTheRest(child.node, each, newIds, org);
    }
  }
}

/** The endings of the IDs of children that are not in a list. Imports of tables end those of cost shares alike. */
const endings: Readonly<Record<string, string>> = {
  planCostShares: 'costs',
  planserviceCostShares: 'costs',
  linkedService: 'service',
};

const toEnding = ({ property, list, node }: TreeChild, child: JsonObject): string =>
  list ? toLabel(node, child) : (endings[property] ?? property);
