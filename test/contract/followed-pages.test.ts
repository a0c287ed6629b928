import { expect, test } from 'bun:test';
import { followedPages, readReleasedPage } from '../tutorial/pages.ts';
import { releases } from '../upgrade/releases.ts';
import { isInClone } from '../upgrade/unpack-service.ts';

const { commit } = releases.at(-1);

/** For a release, the followed pages that were written after it. */
const newPages = { f6018632: ['docs/store/search-keys.md', 'docs/store/structure.md'] }[commit] ?? [];

// A page that has moved would otherwise count as new, and nobody would follow its released examples.
test.if(isInClone(commit))('every followed page is found in the last release, unless it is new', () => {
  expect(followedPages.filter((path) => readReleasedPage(path) === undefined)).toEqual(newPages);
});
