import { expect, test } from 'bun:test';
import { readPage } from '../../src/lib/read-page.ts';
import { chooseSuites } from '../../workshop/suites/choose.ts';
import { copyStore, expectTestsPass } from './copy.ts';

const copy = await copyStore();

// This leaves the build in the copy, so its API need not repeat it.
test('without quotes, the page builds', async () => {
  expect(Object.keys(await readPage(copy))).not.toBeEmpty();
});

test('without quotes, types, import rules, unit tests, the main job, and stored markets pass', async () => {
  const unitTests = chooseSuites([], 'default', copy)
    .filter(({ suite }) => suite.name === 'unit')
    .flatMap(({ files }) => files)
    // The import rules keep the generator apart from all that quotes can change.
    .filter((file) => !file.startsWith('generator/'));
  const mainJob = ['examples', 'seed-queries', 'verify.ci'].map((name) => `test/main-job/${name}.test.ts`);
  const markets = 'test/upgrade/markets.ci.test.ts';
  await expectTestsPass(copy, ['types', 'arrows', ...unitTests, ...mainJob, markets]);
});
