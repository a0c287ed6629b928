import { test } from 'bun:test';
import { expectOpens } from './opens.ts';
import { releases, unreleased } from './releases.ts';

for (const release of [releases.at(-1), ...unreleased])
  test.concurrent(`the store of ${release.name} opens whole and takes writes`, () => expectOpens(release));
