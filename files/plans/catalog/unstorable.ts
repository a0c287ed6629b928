/** Finds what the API would refuse in a custom value, so that its cell is named before the whole plan is refused. */
import { count } from '../../../src/lib/count.ts';
import { isObject, type Json } from '../../../src/lib/json/value.ts';
import { isCustomName, listShapeFaults, maxCustomFields, maxCustomItems } from '../../../src/plan/custom.ts';
import type { Mistake } from '../../../src/plan/types.ts';
import { quote } from './proposals/phrasing.ts';

/** The limit of `Custom` in the contract. */
const maxTextLength = 1_000;

/** Completes a sentence about the cell; undefined if the value can be stored. */
export function explainUnstorable(value: Json): string | undefined {
  const [fault] = findFaults(value, '/cell');
  const first = fault ?? listShapeFaults({ cell: value }, '')[0];
  return first && describeInCell(first.pointer.split('/').slice(2), first.detail);
}

/**
 * Completes a sentence about a cell, such as `has a fault at item 2, share, which must be a number`.
 *
 * @param steps the names and indexes that lead from the cell's value to the fault
 */
export function describeInCell(steps: readonly string[], detail: string): string {
  const place = steps.map((step) => (/^\d/.test(step) ? `item ${Number(step) + 1}` : step)).join(', ');
  return place === '' ? detail : `has a fault at ${place}, which ${detail}`;
}

function* findFaults(value: Json, pointer: string): Generator<Mistake> {
  const detail = findOwnFault(value);
  if (detail !== undefined) yield { pointer, detail };
  else if (typeof value === 'object' && value !== null)
    for (const [step, inner] of Object.entries(value)) yield* findFaults(inner, `${pointer}/${step}`);
}

function findOwnFault(value: Json): string | undefined {
  if (value === null || value === '') return `must not be ${value === null ? 'null' : 'empty'}: leave it out`;
  if (typeof value === 'string' && [...value].length > maxTextLength)
    return `has more than ${count(maxTextLength, 'character')}`;
  if (typeof value === 'number' && Math.abs(value) > Number.MAX_SAFE_INTEGER)
    return 'is too large for a number. Store it as text';
  if (Array.isArray(value)) {
    if (value.length > maxCustomItems) return `has more than ${maxCustomItems} items`;
    return value.some(Array.isArray) ? 'must not have a list as an item' : undefined;
  }
  return isObject(value) ? checkNames(Object.keys(value)) : undefined;
}

function checkNames(names: readonly string[]): string | undefined {
  if (names.length > maxCustomFields) return `has more than ${maxCustomFields} fields`;
  const invalid = names.find((name) => !isCustomName(name));
  if (invalid === undefined) return undefined;
  return `has the name ${quote(invalid)}, but a name must start with a letter, and have up to 64 letters, digits, underscores, and hyphens`;
}
