import { expect, test } from 'bun:test';
import { toRevision } from './entity-tag.ts';

test.each([
  ['"1798502400000001"', 1798502400000001],
  ['W/"42"', 42],
  ['"42-gzip"', 42],
  [null, Number.NaN],
])('the entity tag %s has the revision %d', (etag, revision) => {
  expect(toRevision(etag)).toBe(revision);
});
