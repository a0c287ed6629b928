import { expect, test } from 'bun:test';
import { followedPages, readReleasedPage } from '../tutorial/pages.ts';
import { releases } from '../upgrade/releases.ts';
import { isInClone } from '../upgrade/unpack-service.ts';

/** The followed pages that were written after the last release. */
const newPages = ['docs/store/search-keys.md', 'docs/store/structure.md'];

// A page that has moved would otherwise count as new, and nobody would follow its released examples.
test.if(isInClone(releases.at(-1).commit))(
  'every followed page is found in the last release, unless it is new',
  () => {
    expect(followedPages.filter((path) => readReleasedPage(path) === undefined)).toEqual(newPages);
  },
);
