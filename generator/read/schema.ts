import { isObject, type JsonObject, type JsonValue } from '../json.ts';
import type { Scalar, SchemaUse } from '../model.ts';
import { type Path, pathOfRef, type Source } from '../source.ts';

/** Keywords that do not affect validation. */
export const annotations: ReadonlySet<string> = new Set([
  'title',
  'description',
  'example',
  'examples',
  'default',
  'deprecated',
  'externalDocs',
  '$comment',
]);

/** Formats that only name a type of other languages: they accept every number that JavaScript reads. */
export const typeNames: ReadonlySet<JsonValue | undefined> = new Set(['int64', 'float', 'double']);

const checkedKeywords: ReadonlySet<string> = new Set([
  '$ref',
  'type',
  'const',
  'enum',
  'format',
  'minLength',
  'maxLength',
  'pattern',
  'minimum',
  'maximum',
  'exclusiveMinimum',
  'exclusiveMaximum',
  'multipleOf',
  'properties',
  'required',
  'additionalProperties',
  'patternProperties',
  'propertyNames',
  'minProperties',
  'maxProperties',
  'dependentRequired',
  'items',
  'prefixItems',
  'minItems',
  'maxItems',
  'uniqueItems',
  'contains',
  'allOf',
  'anyOf',
  'oneOf',
  'not',
  'if',
  'then',
  'else',
]);

/** Unsupported keywords, and what to write instead. */
const alternatives: Readonly<Record<string, string>> = {
  nullable: "write `type: ['string', 'null']`",
  discriminator: 'write `oneOf` with a `const` property in each branch',
  $dynamicRef: 'write `$ref`',
  unevaluatedProperties: 'write `additionalProperties: false` on the whole object',
};

/** Rejects unsupported features in the component schemas, except those with the given names. */
export function checkComponentSchemas(source: Source, except: ReadonlySet<unknown> = new Set()): void {
  const schemas = ['components', 'schemas'];
  const names = source.keys(schemas).filter((name) => !except.has(name));
  source.forEach(names, (name) => checkSchema(source, [...schemas, name]));
}

/** Reads and checks the schema at `path`. Returns a reference under the name of its component. */
export function readSchema(source: Source, path: Path, name: string): SchemaUse {
  const schema = source.get(path);
  if (!isObject(schema)) source.fail(path, 'no schema', 'values could not be validated', 'add a mapping');
  checkSchema(source, path);
  const target = typeof schema.$ref === 'string' ? pathOfRef(schema.$ref) : undefined;
  return { name: target?.at(-1) ?? name, path, schema };
}

/** Rejects unsupported features in the schema at `path` and below, without following references. */
function checkSchema(source: Source, path: Path): void {
  const schema = source.get(path);
  if (!isObject(schema)) return;
  const refuse = (key: string, why: string, fix: string) =>
    source.fail([...path, key], `schema keyword ${key}`, why, fix);
  for (const key of Object.keys(schema)) {
    if (checkedKeywords.has(key) || annotations.has(key) || key.startsWith('x-')) continue;
    refuse(key, 'it is not supported', alternatives[key] ?? 'leave it out or use other keywords');
  }
  if (source.keys([...path, 'properties']).includes('__proto__')) {
    const why = 'the validators do not support it';
    source.fail([...path, 'properties', '__proto__'], 'property __proto__', why, 'rename it');
  }
  if (schema.$ref !== undefined) {
    if (!String(schema.$ref).startsWith('#/components/schemas/'))
      refuse('$ref', 'its type needs a name', 'refer to components.schemas');
    source.resolve(path);
    const adjacent = Object.keys(schema).find((key) => key !== '$ref' && checkedKeywords.has(key));
    if (adjacent !== undefined)
      refuse(adjacent, 'the types would lose it next to a $ref', 'put both into `allOf`');
  }
  if (typeof schema.pattern === 'string') {
    try {
      new RegExp(schema.pattern, 'u');
    } catch (error) {
      refuse('pattern', (error as Error).message, 'write a pattern that is valid with the flag u');
    }
  }
  for (const below of subschemas(schema)) checkSchema(source, [...path, ...below]);
}

/** Returns the paths of the direct subschemas of `schema`, relative to it. */
export function subschemas(schema: JsonObject): Path[] {
  const several = ['properties', 'patternProperties', 'allOf', 'anyOf', 'oneOf', 'prefixItems'];
  const single = ['items', 'additionalProperties', 'propertyNames', 'contains', 'not', 'if', 'then', 'else'];
  return [
    ...several.flatMap((key) => Object.keys(schema[key] ?? {}).map((below) => [key, below])),
    ...single.filter((key) => isObject(schema[key])).map((key) => [key]),
  ];
}

/** Reads the type of a parameter or header: a scalar, or a list of scalars. */
export function readTextual(source: Source, path: Path): { scalar: Scalar; list: boolean } {
  const found = source.resolve(path);
  const list = found.value.type === 'array';
  const { path: at, value } = list ? source.resolve([...found.path, 'items']) : found;
  const { type } = value;
  if (type === 'string' || type === 'integer' || type === 'number' || type === 'boolean') {
    return { scalar: type, list };
  }
  const why = 'a parameter or header is text';
  const fix = 'make it a string, integer, number or boolean, or an array of these';
  return source.fail([...at, 'type'], `type ${JSON.stringify(type ?? null)}`, why, fix);
}

/** Rejects each of the keys that the object at `path` has, with what to do instead. */
export function refuseKeys(source: Source, path: Path, refused: Readonly<Record<string, string>>): void {
  const key = source.keys(path).find((each) => Object.hasOwn(refused, each));
  if (key !== undefined) source.fail([...path, key], key, 'it is not supported', refused[key] ?? '');
}
