import { isRecord } from '../../lib/json/value.ts';

/** One type of node ("relation") in the indexed tree, such as `benefit`, and how to find such nodes in a document. */
export interface TreeNode {
  readonly relation: string;
  /** The property that identifies a node. */
  readonly id: string;
  /** Properties that are indexed as they are. */
  readonly fields: readonly string[];
  /** The required properties that can have only one value, each with that value. */
  readonly constants: Readonly<Record<string, string>>;
  readonly children: readonly TreeChild[];
}

export interface TreeChild {
  readonly property: string;
  /** Whether the property holds a list of nodes rather than one. */
  readonly list: boolean;
  readonly node: TreeNode;
}

export type FieldValue = string | number | boolean;

/** One node of a document, ready to be indexed. */
export interface IndexedNode {
  readonly id: string;
  readonly relation: string;
  /** Undefined only for the root. */
  readonly parentId: string | undefined;
  /** Position of the node in the document, as a JSON pointer (RFC 6901). */
  readonly pointer: string;
  readonly fields: Readonly<Record<string, FieldValue>>;
}

/**
 * Returns the nodes of a document, each parent before its children, the root first.
 *
 * @param document a document that the contract accepts; absent children are skipped
 * @throws {TypeError} with the position, if a node is not an object or its id not a string
 */
export function listNodes(tree: TreeNode, document: unknown): IndexedNode[] {
  const nodes: IndexedNode[] = [];
  collect(tree, document, undefined, '', nodes);
  return nodes;
}

/**
 * Calls `visit` with every node of a document, in the order of `listNodes`, for callers that need no list.
 *
 * @throws {TypeError} like `listNodes`, but without the full position
 */
export function forEachNode(
  tree: TreeNode,
  document: unknown,
  visit: (id: string, node: Readonly<Record<string, unknown>>) => void,
): void {
  const value = toRecord(tree, document, '');
  visit(readId(tree, value, ''), value);
  for (const { property, list, node } of tree.children) {
    const inner = value[property];
    if (inner === undefined) continue;
    if (!list) forEachNode(node, inner, visit);
    else for (const item of toList(inner, `/${property}`)) forEachNode(node, item, visit);
  }
}

/** Returns the ids of all nodes of a document, in the order of `listNodes`. */
export function listIds(tree: TreeNode, document: unknown): string[] {
  const ids: string[] = [];
  forEachNode(tree, document, (id) => ids.push(id));
  return ids;
}

/**
 * Calls `visit` with every object in a value that could be a node, and its position. For documents that the contract
 * rejects, in which objects may be missing or have another type.
 */
export function forEachPossibleNode(
  tree: TreeNode,
  value: unknown,
  visit: (pointer: string, node: Readonly<Record<string, unknown>>) => void,
  pointer = '',
): void {
  if (!isRecord(value)) return;
  visit(pointer, value);
  for (const { property, list, node } of tree.children) {
    const inner = Object.hasOwn(value, property) ? value[property] : undefined;
    const at = `${pointer}/${escapeStep(property)}`;
    if (!list) forEachPossibleNode(node, inner, visit, at);
    else if (Array.isArray(inner)) {
      for (const [index, item] of inner.entries()) forEachPossibleNode(node, item, visit, `${at}/${index}`);
    }
  }
}

function collect(
  node: TreeNode,
  value: unknown,
  parentId: string | undefined,
  pointer: string,
  into: IndexedNode[],
): void {
  const record = toRecord(node, value, pointer);
  const id = readId(node, record, pointer);
  const fields: Record<string, FieldValue> = {};
  for (const name of node.fields) {
    const field = record[name];
    if (typeof field === 'string' || typeof field === 'number' || typeof field === 'boolean')
      fields[name] = field;
  }
  into.push({ id, relation: node.relation, parentId, pointer, fields });
  for (const child of node.children) {
    const inner = record[child.property];
    if (inner === undefined) continue;
    const at = `${pointer}/${escapeStep(child.property)}`;
    if (!child.list) {
      collect(child.node, inner, id, at, into);
      continue;
    }
    for (const [index, item] of toList(inner, at).entries())
      collect(child.node, item, id, `${at}/${index}`, into);
  }
}

function toRecord(node: TreeNode, value: unknown, pointer: string): Readonly<Record<string, unknown>> {
  if (!isRecord(value)) throw new TypeError(`no ${node.relation} at '${pointer}'`);
  return value;
}

function readId(node: TreeNode, record: Readonly<Record<string, unknown>>, pointer: string): string {
  const id = record[node.id];
  if (typeof id !== 'string') throw new TypeError(`no ${node.id} at '${pointer}'`);
  return id;
}

function toList(value: unknown, pointer: string): readonly unknown[] {
  if (!Array.isArray(value)) throw new TypeError(`no list at '${pointer}'`);
  return value;
}

/** Escapes a name for a JSON pointer (RFC 6901). */
export function escapeStep(step: string): string {
  return step.replaceAll('~', '~0').replaceAll('/', '~1');
}
