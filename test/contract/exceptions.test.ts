import { expect, test } from 'bun:test';
import { readFileSync } from 'node:fs';
import { followedPages, readCode, readReleasedPage } from '../tutorial/pages.ts';
import { releases } from '../upgrade/releases.ts';
import { isInClone } from '../upgrade/unpack-service.ts';
import { entries, listExceptions, matchExceptions } from './exceptions.ts';

const release = releases.at(-1);

test('each entry has one reason, and lists of known kinds', () => {
  const kinds = ['names', 'contract', 'declarations', 'answers', 'examples'];
  const malformed = entries.filter(({ step, neverShown, ...lists }) => {
    const isKnown = ([kind, items]) => kinds.includes(kind) && Array.isArray(items) && items.length > 0;
    const hasLists = Object.keys(lists).length > 0 && Object.entries(lists).every(isKnown);
    // An example is what the manual shows.
    const hasReason = step ? !neverShown : neverShown && lists.examples === undefined;
    return !hasLists || !hasReason;
  });
  expect(malformed).toEqual([]);
});

test('each step is in the changelog of the next release', () => {
  // "Unreleased" gets its number before the release is tested and recorded, so this takes all that is newer.
  const [next] = readFileSync('CHANGELOG.md', 'utf8').split(
    new RegExp(`^## ${RegExp.escape(release.name)}(?!\\S)`, 'm'),
  );
  const steps = entries.flatMap(({ step }) => step ?? []);
  expect(steps.filter((step) => !next.includes(`**${step}**`))).toEqual([]);
});

test('each exception for answers says which request and which part of the answer it means', () => {
  const malformed = listExceptions('answers').filter(
    ({ request, at, sent: _sent, before: _before, after: _after, ...unknown }) =>
      !request || !at || Object.keys(unknown).length > 0,
  );
  expect(malformed).toEqual([]);
});

test.skipIf(!isInClone(release.commit))('each edit changes an example that a test follows', () => {
  const idle = listExceptions('examples').filter((edit) => {
    if (!followedPages.includes(edit.page) || typeof edit.with !== 'string') return true;
    const page = readReleasedPage(edit.page) ?? '';
    // The tests of the packages also read their tables.
    const followed = edit.page.startsWith('packages/') ? page : readCode(page);
    return !followed.includes(edit.replace) || edit.replace === edit.with;
  });
  expect(idle).toEqual([]);
});

test('a break without an exception is reported, and so is an exception without a break', () => {
  expect(matchExceptions(['listed', 'new', 'also listed'], ['listed', 'old', 'also listed'])).toEqual({
    unexplained: ['new'],
    stale: ['old'],
  });
});
