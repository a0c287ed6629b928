import { expect, test } from 'bun:test';
import { withoutValues } from './without-values.ts';

test("the reason for a rejected document keeps the field's name, but not its value", () => {
  const place = "failed to parse field [copay] of type [double] in document with id 'a'.";
  expect(withoutValues(`${place} Preview of field's value: 'private\ntext'`)).toBe(place);
  expect(withoutValues(place)).toBe(place);
});
