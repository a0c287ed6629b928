import { joinField, properties, relations } from '../../es/generated/mapping.ts';
import { tree } from '../../es/generated/tree.ts';
import { properties as indexed } from '../../es/generation.ts';
import { findRoute, isWithin } from '../../es/paths.ts';
import { listRelationsOfType } from '../../es/plan-schema.ts';
import { findFirstKey } from '../../lib/first-key.ts';
import type { TreeNode } from '../../plan/document/tree.ts';
import { findTraits } from './kinds.ts';
import { type FieldType, findPath, resolvePath } from './resolve-path.ts';

/**
 * Maps a relation's name (`benefit`), and the property that holds its objects (`benefits`), to the relation. A relation
 * is a kind of object in a plan, as named in Elasticsearch's join field.
 */
const relationNames: ReadonlyMap<string, string> = new Map([
  ...aliasesIn(tree),
  ...Object.entries(relations).flatMap(([parent, children]) =>
    [parent, ...children].map((name): [string, string] => [name, name]),
  ),
]);

export const allRelations: readonly string[] = [...new Set(relationNames.values())];

/** The fields that a search can return, in the order of the mapping. */
export const sourceFields: readonly string[] = Object.keys(properties).filter((name) => name !== 'relation');

/** Relation → the field with the id of its parent. Elasticsearch adds one for each relation that has children. */
export const parentFields: ReadonlyMap<string, string> = new Map(
  Object.entries(relations).flatMap(([parent, children]) =>
    children.map((child): [string, string] => [child, `${joinField}#${parent}`]),
  ),
);

/** The fields that identify a hit, whatever `_source` selects. */
export const identityFields = ['planId', 'revision', '_org', joinField, ...new Set(parentFields.values())];

/** The fields of a document that no hit contains. */
export const internalFields = Object.keys(indexed).filter(
  (name) => !sourceFields.includes(name) && !identityFields.includes(name),
);

const childRelations: ReadonlyMap<string, readonly string[]> = new Map(Object.entries(relations));

export const listChildren = (relation: string): readonly string[] => childRelations.get(relation) ?? [];

export const listParents = (relation: string): string[] =>
  allRelations.filter((parent) => listChildren(parent).includes(relation));

/**
 * Returns the index field for a name, and the prefix of its values. For example, `attributes.region` is indexed in the
 * field `attributes`, with the prefix `region:`.
 */
export function toIndexed(name: string): { readonly field: string; readonly prefix: string } {
  const [field, attribute] = name.split('.');
  return field === 'attributes' && attribute !== undefined
    ? { field, prefix: `${attribute}:` }
    : { field: name, prefix: '' };
}

/** Returns the type of a field or a path that the contract allows. */
export const readType = (field: string): FieldType => resolvePath(field).type;

/**
 * Returns the type of any name that a client has written: `any` for a key of a map, such as `custom.starRating`, and
 * undefined if it is unknown.
 */
export function findType(name: string): FieldType | 'any' | undefined {
  const path = findPath(name);
  return path?.entry === undefined ? path?.type : 'any';
}

/** Returns the relations that a name stands for. The name may be a relation, its property, or an `objectType`. */
export function listNamedRelations(name: string): string[] {
  const relation = relationNames.get(name);
  return relation === undefined ? listRelationsOfType(name) : [relation];
}

/**
 * Resolves a name that the contract allows to its relation. If several relations share that `objectType`, returns the
 * shallowest one within `from`, or else the shallowest of all.
 */
export function toRelationWithin(name: string, from: string = tree.relation): string {
  const known = relationNames.get(name);
  if (known !== undefined) return known;
  const named = listRelationsOfType(name).toSorted((a, b) => measureDepth(a) - measureDepth(b));
  const relation = named.find((each) => isWithin(each, from)) ?? named[0];
  if (relation === undefined) throw new Error(`the index has no relation ${name}`);
  return relation;
}

/** Returns the relation that the contract allows under this name, outside of any join. */
export const toRelation = (name: string): string => toRelationWithin(name);

const measureDepth = (relation: string) => findRoute(tree.relation, relation).down.length;

/** Returns the fields of a clause, either of a request or compiled, without those of its inner clauses. */
export function listFields(clause: object): string[] {
  const fieldsIn = findTraits(clause)?.fieldsIn;
  if (fieldsIn === undefined) return [];
  const options = Reflect.get(clause, findFirstKey(clause));
  return fieldsIn === 'key' ? Object.keys(options) : [options[fieldsIn] ?? []].flat();
}

function aliasesIn({ children }: TreeNode): [string, string][] {
  return children.flatMap(({ property, node }): [string, string][] => [
    [property, node.relation],
    ...aliasesIn(node),
  ]);
}
