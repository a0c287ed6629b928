/**
 * What the keywords of a schema for `custom` ask of one value. They mean what they do in JSON Schema, but `format`
 * accepts the dates and times that searches can compare.
 */

import { count } from '../../lib/count.ts';
import { isRecord } from '../../lib/json/value.ts';
import { isDate, readTimestamp } from '../text-dates.ts';
import type { CustomSchema } from './types.ts';

const types: Record<CustomSchema['type'], { words: string; has: (value: unknown) => boolean }> = {
  string: { words: 'a string', has: (value) => typeof value === 'string' },
  number: { words: 'a number', has: (value) => typeof value === 'number' },
  integer: { words: 'a whole number', has: Number.isInteger },
  boolean: { words: 'true or false', has: (value) => typeof value === 'boolean' },
  array: { words: 'a list', has: Array.isArray },
  object: { words: 'an object', has: isRecord },
};

export const hasType = (value: unknown, { type }: CustomSchema): boolean => types[type].has(value);

/** Returns the first demand that a value does not meet, such as `must be a number`. Ignores its fields and items. */
export function findUnmetDemand(value: unknown, schema: CustomSchema): string | undefined {
  if (!hasType(value, schema)) return `must be ${types[schema.type].words}`;
  const choices = schema.enum && readChoices(schema.enum);
  if (choices !== undefined && !choices.values.has(value)) return choices.demand;
  if (typeof value === 'string') return checkFormat(value, schema) ?? checkLength(value, schema);
  if (Array.isArray(value)) return checkCount(value.length, schema.minItems, schema.maxItems, 'item');
  return typeof value === 'number' ? checkRange(value, schema) : undefined;
}

/** A plan can have 5,000 values for one `enum`, which is therefore read only once. */
const choicesByEnum = new WeakMap<object, { values: ReadonlySet<unknown>; demand: string }>();

function readChoices(listed: NonNullable<CustomSchema['enum']>) {
  const choices = choicesByEnum.get(listed) ?? {
    values: new Set<unknown>(listed),
    demand: `must be one of ${listBriefly(listed)}`,
  };
  choicesByEnum.set(listed, choices);
  return choices;
}

function checkFormat(text: string, { format }: CustomSchema): string | undefined {
  if (format === 'date' && !isDate(text)) return 'must be a date such as 2027-01-31';
  if (format === 'date-time' && readTimestamp(text) === undefined)
    return 'must be a date and time such as 2027-01-31T14:30:00Z';
  return undefined;
}

/** JSON Schema counts code points. */
function checkLength(text: string, { minLength, maxLength }: CustomSchema): string | undefined {
  if (minLength === undefined && maxLength === undefined) return undefined;
  return checkCount([...text].length, minLength, maxLength, 'character');
}

function checkCount(actual: number, min = 0, max = Infinity, unit = ''): string | undefined {
  if (actual < min) return `must have at least ${count(min, unit)}`;
  return actual > max ? `must have at most ${count(max, unit)}` : undefined;
}

function checkRange(
  number: number,
  { minimum = -Infinity, maximum = Infinity }: CustomSchema,
): string | undefined {
  if (number < minimum) return `must be at least ${minimum}`;
  return number > maximum ? `must be at most ${maximum}` : undefined;
}

const maxListed = 10;
const maxListedLength = 64;

/** Lists the first choices or names. It is short, because a refusal may repeat it for many values. */
export function listBriefly(values: readonly (string | number)[]): string {
  const shorten = (text: string) =>
    text.length > maxListedLength ? `${text.slice(0, maxListedLength)}…` : text;
  const listed = values
    .slice(0, maxListed)
    .map((value) => JSON.stringify(typeof value === 'string' ? shorten(value) : value))
    .join(', ');
  return values.length > maxListed ? `${listed}, and ${values.length - maxListed} more` : listed;
}
