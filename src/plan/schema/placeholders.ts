/** Values for the plans with which Planbase tests itself. Like any plan, they must fit their organization's schemas. */
import type { Custom } from '../types.ts';
import { type CustomSchema, findFieldSchema } from './types.ts';

/** Returns what to add to a plan or a child: a `custom` with only the required fields, or nothing if there are none. */
export function toRequiredCustom(schema: CustomSchema | undefined): { custom?: Custom } {
  return schema?.required?.length ? { custom: toRequiredFields(schema) } : {};
}

function toRequiredFields(schema: CustomSchema): Custom {
  const { required = [] } = schema;
  return Object.fromEntries(required.map((name) => [name, toPlaceholder(findFieldSchema(schema, name))]));
}

/** @param schema undefined for the items of a list that may have any */
function toPlaceholder(schema: CustomSchema = { type: 'string' }): Custom[string] {
  // `custom` holds no empty text, even if a schema lists it.
  const choice = schema.enum?.find((value) => value !== '');
  if (choice !== undefined) return choice;
  const { minimum = -Infinity, maximum = Infinity } = schema;
  switch (schema.type) {
    case 'object':
      return toRequiredFields(schema);
    case 'array':
      return Array(schema.minItems ?? 0).fill(toPlaceholder(schema.items));
    case 'string':
      return toText(schema);
    case 'number':
      return findNearestToZero(minimum, maximum);
    case 'integer':
      return findNearestToZero(Math.ceil(minimum), Math.floor(maximum));
    case 'boolean':
      return false;
  }
}

const findNearestToZero = (minimum: number, maximum: number) => Math.min(Math.max(0, minimum), maximum);

function toText({ format, minLength = 0, maxLength }: CustomSchema): string {
  if (format === 'date') return '2000-01-01';
  if (format === 'date-time') return '2000-01-01T00:00:00Z';
  return 'test'.padEnd(minLength, '-').slice(0, maxLength);
}
