import { canonical, isObject, type JsonObject } from '../json.ts';
import type { IndexChild, IndexField, IndexNode } from '../model.ts';
import { type Path, pathOfRef, type Source } from '../source.ts';
import { checkField, checkId } from './field.ts';

/** The name of the join field. No property may have this name. */
export const joinField = 'relation';

interface Walk {
  readonly source: Source;
  /** All relations so far. */
  readonly relations: Set<string>;
  /** All fields so far: name → definition. All relations share one mapping. */
  readonly definitions: Map<string, string>;
}

/**
 * Reads the tree of indexed documents. Its root is the component schema whose `x-index` has a `relation` and an `id`.
 * Below it, a property with `x-index: { relation }` is a child, whose schema has the `id`. A property with
 * `x-index: { type, … }` is a field; the annotation may also be in the referenced schema.
 */
export function readIndex(source: Source): IndexNode | undefined {
  const schemas = ['components', 'schemas'];
  const relationOf = (name: string) => source.get([...schemas, name, 'x-index', 'relation']);
  const [root, second] = source.keys(schemas).filter((name) => relationOf(name) !== undefined);
  if (root === undefined) return undefined;
  if (second !== undefined) {
    const why = `${root} is the root already`;
    source.fail([...schemas, second, 'x-index'], 'a second root', why, 'leave one `relation` out');
  }
  const walk: Walk = { source, relations: new Set(), definitions: new Map() };
  return readNode(walk, [...schemas, root], String(relationOf(root)));
}

function readNode(walk: Walk, path: Path, relation: string): IndexNode {
  const { relations } = walk;
  const source: Source = walk.source;
  const name = String(path.at(-1));
  if (relations.has(relation)) {
    const fix = 'rename one, or break the circle';
    source.fail(path, `relation ${relation} twice`, 'an index has each relation once', fix);
  }
  relations.add(relation);
  const id = source.get([...path, 'x-index', 'id']);
  const properties = [...path, 'properties'];
  if (typeof id !== 'string' || source.get([...properties, id]) === undefined) {
    const fix = "add `x-index: { id: 'its id property' }`";
    source.fail(path, `${name} without id`, 'a document needs one', fix);
  }
  const required = source.get([...path, 'required']);
  checkId(source, [...properties, id], Array.isArray(required) && required.includes(id));
  const fields: IndexField[] = [];
  const children: IndexChild[] = [];
  source.forEach(source.keys(properties), (property) => {
    const at = [...properties, property];
    const annotation = readAnnotation(source, at);
    if (annotation === undefined) return warnOfIgnored(source, at, `${name}.${property}`);
    if (typeof annotation.relation === 'string') {
      children.push(readChild(walk, at, property, annotation.relation));
    } else if (annotation.type !== undefined) fields.push(readField(walk, at, property, annotation));
    else {
      const why = 'it makes neither a field nor a child';
      source.fail(at, `${property} without relation`, why, 'give `x-index` a `type` or a `relation`');
    }
  });
  return { component: name, relation, id, fields, constants: readConstants(source, path), children };
}

function readConstants(source: Source, path: Path): IndexNode['constants'] {
  const required = source.get([...path, 'required']);
  const entries = (Array.isArray(required) ? required : []).flatMap((name) => {
    const constant = source.get([...path, 'properties', String(name), 'const']);
    return typeof constant === 'string' ? [[name, constant]] : [];
  });
  return Object.fromEntries(entries);
}

/** Reads the annotation of a property. One next to a `$ref` overrides the one in the referenced schema. */
function readAnnotation(source: Source, at: Path): JsonObject | undefined {
  const own = source.get([...at, 'x-index']);
  const annotation = own ?? (isObject(source.get(at)) ? source.resolve(at).value['x-index'] : undefined);
  return isObject(annotation) ? annotation : undefined;
}

/**
 * Warns of an annotation inside a property that is neither a field nor a child. A schema that the items only refer to
 * counts, too, but not one that an inner property refers to: that is usually a shared one, such as that of an amount.
 */
function warnOfIgnored(source: Source, at: Path, name: string): void {
  if (!isObject(source.get(at))) return;
  const { path } = source.resolve(at);
  const items = [...path, 'items'];
  if (readAnnotation(source, items) !== undefined) {
    const fix = 'remove it, or make the items children, with `x-index: { relation }` on the list';
    source.warn(items, `x-index on the items of ${name} is ignored`, 'a field has only one value', fix);
  }
  for (const inner of [path, items].map((each) => [...each, 'properties'])) {
    const annotated = source
      .keys(inner)
      .filter((key) => source.get([...inner, key, 'x-index']) !== undefined);
    for (const key of annotated) {
      const fix = `remove it, or give ${name} an \`x-index: { relation }\``;
      source.warn([...inner, key], `x-index on ${name}.${key} is ignored`, `${name} is not a child`, fix);
    }
  }
}

function readChild(walk: Walk, at: Path, property: string, relation: string): IndexChild {
  const source: Source = walk.source;
  const { path, value } = source.resolve(at);
  const list = value.type === 'array';
  const ref = pathOfRef(String(source.get([...(list ? [...path, 'items'] : at), '$ref'])));
  if (ref === undefined) {
    const fix = 'move the schema to components.schemas and refer to it';
    source.fail(at, `relation ${relation} without $ref`, 'its schema must have a name', fix);
  }
  return { property, list, node: readNode(walk, ref, relation) };
}

function readField(
  { source, definitions }: Walk,
  at: Path,
  name: string,
  definition: JsonObject,
): IndexField {
  if (name === joinField || !/^[A-Za-z_][A-Za-z0-9_]*$/.test(name)) {
    const why = name === joinField ? 'the join field has that name' : 'the index would read it as a path';
    source.fail(at, `field ${name}`, why, 'rename the property');
  }
  const text = canonical(definition);
  const known = definitions.get(name) ?? text;
  if (known !== text) {
    const why = `it is ${known} elsewhere, and all documents share one mapping`;
    source.fail(at, `field ${name} is ${text}`, why, 'make them equal or rename one');
  }
  definitions.set(name, text);
  checkField(source, at, name, definition);
  return { name, definition };
}
