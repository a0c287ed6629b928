import type { JsonObject } from '../json.ts';
import type { IndexNode } from '../model.ts';
import { joinField } from '../read/index.ts';
import { listNodePaths } from '../read/paths.ts';
import { banner, literal, quoted } from './text.ts';

/** Emits `mapping.ts`: the mapping of the search index, which all relations share. */
export function emitMapping(root: IndexNode): string {
  const fields: Record<string, JsonObject> = {};
  const relations: Record<string, string[]> = {};
  collect(root, fields, relations);
  const properties = { ...fields, [joinField]: { type: 'join', relations } };
  const paths = Object.fromEntries(listNodePaths(root).map(({ path, node }) => [path, node.relation]));
  return `${banner}
/** The field with the relation of a document, and below the root its parent. */
export const joinField = ${quoted(joinField)};

/** Parent relation → child relations. */
export const relations = ${literal(relations)} as const;

/** The path of a child → its relation. A path may omit its first steps, unless that makes it ambiguous. */
export const paths = ${literal(paths)} as const;

/** The fields of all relations, and the join field. */
export const properties = ${constTypes(literal(properties))};

/** The mapping of a new index. It allows only these fields and requires a routing. */
export const mapping = { dynamic: 'strict' as const, _routing: { required: true }, properties };
`;
}

/** Emits `tree.ts`: how to split a document into nodes. */
export function emitTree(root: IndexNode, treeModule: string): string {
  return `${banner}import type { TreeNode } from ${quoted(treeModule)};

/** The root relation. Each node has the names of its id, its indexed fields and its children, and its constants. */
export const tree: TreeNode = ${literal(toTree(root))};
`;
}

function collect(
  node: IndexNode,
  fields: Record<string, JsonObject>,
  relations: Record<string, string[]>,
): void {
  for (const { name, definition } of node.fields) fields[name] = definition;
  if (node.children.length > 0) relations[node.relation] = node.children.map((child) => child.node.relation);
  for (const child of node.children) collect(child.node, fields, relations);
}

/** Adds `as const` to `type` only: the types of clients require literal types there, but mutable lists. */
function constTypes(text: string): string {
  return text.replaceAll(/\btype: '[a-z_]+'/g, (found) => `${found} as const`);
}

function toTree({ relation, id, fields, constants, children }: IndexNode): JsonObject {
  return {
    relation,
    id,
    fields: fields.map(({ name }) => name),
    constants,
    children: children.map(({ property, list, node }) => ({ property, list, node: toTree(node) })),
  };
}
