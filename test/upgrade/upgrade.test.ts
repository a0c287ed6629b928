import { test } from 'bun:test';
import { expectOpens } from './opens.ts';
import { releases } from './releases.ts';

for (const release of releases.slice(-1))
  test(`the store of ${release.name} opens whole and takes writes`, () => expectOpens(release));
