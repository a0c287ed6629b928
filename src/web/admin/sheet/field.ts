/** A field is one value of a plan, as people see and type it: a row of the sheet. */
import { equal, type Json } from '../../../json/value.ts';
import { present } from '../../../plan/document/make.ts';
import type { Plan } from '../../../plan/types.ts';

export type Reading<Value> = { readonly value: Value | undefined } | { readonly error: string };

/** A value is undefined if the plan does not have it. */
export interface Field<Value = unknown> {
  /** The same in all variants and years of a plan, and like a path of `findDifference`. */
  readonly key: string;
  readonly name: string;
  /** Values that come and go with this one: the amounts of a linked service. */
  readonly parts?: readonly Field[];
  read(plan: Plan): Value | undefined;
  write(plan: Plan, value: Value | undefined): Plan;
  /** Returns a text that `parse` reads. */
  show(value: Value): string;
  /** @param stored what the text replaces */
  parse(text: string, stored: Value | undefined): Reading<Value>;
}

// Values are parts of a JSON document.
export const isSame = (a: unknown, b: unknown): boolean =>
  a === undefined || b === undefined ? a === b : equal(a as Json, b as Json);

export const showValue = (field: Field, value: unknown): string =>
  value === undefined ? '–' : field.show(value);

/** Returns a copy with another value of a property, or without the property. */
export const withProperty = <Target extends object>(target: Target, name: string, value: unknown): Target =>
  // Fields refuse an empty text for a required property.
  present({ ...target, [name]: value }) as Target;

/** Turns one of the import's cell readers into a `parse`. An empty text removes the value, unless it is required. */
export const toParse =
  <Value>(read: (text: string) => Value | undefined, error: string, isRequired = false) =>
  (text: string): Reading<Value> => {
    if (text === '' && !isRequired) return { value: undefined };
    const value = text === '' ? undefined : read(text);
    return value === undefined ? { error } : { value };
  };

/** Keeps the first of the fields with one key. */
export const uniqueFields = <Each extends Field>(fields: readonly Each[]): Each[] => {
  const keys = new Set<string>();
  return fields.filter(({ key }) => !keys.has(key) && keys.add(key));
};
