import { expect, test } from 'bun:test';
import { parsePreferences } from './preferences.ts';

test.each([
  ['wait=2', { waitMs: 2_000, minimal: false, applied: 'wait=2' }],
  ['wait=1, wait=2', { waitMs: 1_000 }],
  ['Wait = "3"; x=y', { waitMs: 3_000 }],
  [
    'wait=-1, return=representation, handling=lenient',
    { waitMs: undefined, minimal: false, applied: undefined },
  ],
  ['handling=strict, return=minimal, wait=1', { minimal: true, applied: 'wait=1, return=minimal' }],
])('`Prefer: %s` means %j', (header, expected) => {
  expect(parsePreferences(header)).toMatchObject(expected);
});
