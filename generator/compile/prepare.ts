import { isObject, type JsonObject, type JsonValue } from '../json.ts';
import { annotations, typeNames } from '../read/schema.ts';

/** Advice that ends the message about an unknown property of an object. */
export const adviceKeyword = 'x-unknown-property-words';

/** Prepares every component schema for Ajv. */
export function prepareAll(schemas: JsonObject): JsonObject {
  return Object.fromEntries(
    Object.entries(schemas).map(([name, schema]) => [name, prepareAny(schema, '#/$defs')]),
  );
}

/** Prepares a schema that may also be `true` or `false`. */
export function prepareAny(schema: JsonValue | undefined, root: string): JsonValue {
  return isObject(schema) ? prepare(schema, root) : (schema ?? true);
}

/** Keywords whose value is a mapping from names to schemas. */
const mappings: ReadonlySet<string> = new Set([
  'properties',
  'patternProperties',
  'dependentSchemas',
  '$defs',
]);

/** Keywords whose value is a list of schemas. */
const lists: ReadonlySet<string> = new Set(['allOf', 'anyOf', 'oneOf', 'prefixItems']);

/** The prefix of every reference to a component. */
const components = '#/components/schemas/';

/**
 * Prepares a schema for Ajv: removes annotations, replaces the root of references, and skips the items of arrays that
 * are longer than `maxItems`. Otherwise a million invalid items would yield a million errors.
 *
 * @param root where Ajv finds the components: replaces `#/components/schemas` in references
 */
export function prepare(schema: JsonObject, root: string): JsonObject {
  const prepared: Record<string, JsonValue> = {};
  for (const [key, value] of Object.entries(schema)) {
    if (key === adviceKeyword && value !== undefined) prepared[key] = value;
    if (value === undefined || annotations.has(key) || key.startsWith('x-')) continue;
    if (key === 'format' && typeNames.has(value)) continue;
    if (key === '$ref') prepared.$ref = refer(String(value), root);
    else if (isObject(value) && mappings.has(key)) {
      prepared[key] = Object.fromEntries(
        Object.entries(value).map(([name, inner]) => [name, prepareAny(inner, root)]),
      );
    } else if (Array.isArray(value) && lists.has(key)) {
      // Keep the titles of branches, which are part of error messages.
      prepared[key] = value.map((inner: JsonValue) => {
        const branch = prepareAny(inner, root);
        const title = isObject(inner) && isObject(branch) && key !== 'allOf' ? inner.title : undefined;
        return isObject(branch) && title !== undefined ? { title, ...branch } : branch;
      });
    } else if (key === 'const' || key === 'enum') prepared[key] = value;
    else prepared[key] = isObject(value) ? prepare(value, root) : value;
  }
  const { items, ...rest } = prepared;
  if (typeof prepared.maxItems !== 'number' || items === undefined || prepared.if !== undefined)
    return prepared;
  return { ...rest, if: { minItems: prepared.maxItems + 1 }, else: { items } };
}

function refer(ref: string, root: string): string {
  return ref.startsWith(components) ? `${root}/${ref.slice(components.length)}` : ref;
}
