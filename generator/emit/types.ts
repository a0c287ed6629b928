import openapiTS, { astToString } from 'openapi-typescript';
import { isObject, type JsonObject } from '../json.ts';
import type { Source } from '../source.ts';
import { banner } from './text.ts';

/** Emits `types.ts`: the contract's types by openapi-typescript. */
export async function emitTypes(source: Source): Promise<string> {
  return `${banner}${await listTypes(source.root)}`;
}

const scalars: ReadonlySet<unknown> = new Set(['string', 'number', 'integer', 'boolean']);
const combining = ['allOf', 'anyOf', 'oneOf', 'not', 'if', 'then', 'else'];

/**
 * Returns the types of an OpenAPI document as source code. Ignores `anyOf` and similar keywords of scalars:
 * openapi-typescript would turn branches that do not repeat the type into `unknown`.
 */
export async function listTypes(document: JsonObject): Promise<string> {
  const plain = JSON.stringify(document, (_key, value: unknown) => {
    if (!isObject(value)) return value;
    // Otherwise, `additionalProperties: true` would make each value `unknown`.
    if (hasPatternForEveryName(value)) return { ...value, additionalProperties: false };
    if (!scalars.has(value.type)) return value;
    return Object.fromEntries(Object.entries(value).filter(([key]) => !combining.includes(key)));
  });
  // Clients may omit properties with a default.
  return astToString(await openapiTS(plain, { defaultNonNullable: false, silent: true }));
}

/** Whether `patternProperties` describes every name that `propertyNames` allows, so that no property is additional. */
function hasPatternForEveryName({ propertyNames, patternProperties }: JsonObject): boolean {
  if (!isObject(propertyNames) || !isObject(patternProperties)) return false;
  return Object.keys(patternProperties).some((pattern) => pattern === propertyNames['pattern']);
}
