import { expect, test } from 'bun:test';
import { join } from 'node:path';
import { chooseSuites } from './choose.ts';

const root = join(import.meta.dir, '..', '..');
const listNames = (operands: readonly string[], all = false) =>
  chooseSuites(operands, all, root).map(({ suite }) => suite.name);

test('long suites and files run only with --all, after all others, or by name', () => {
  expect(listNames([])).not.toContain('fuzz');
  expect(listNames(['fuzz'])).toEqual(['fuzz']);
  const steps = 'test/crash-points/steps.long.test.ts';
  const listFiles = (chosen: ReturnType<typeof chooseSuites>) => chosen.flatMap(({ files }) => files);
  expect(listFiles(chooseSuites([], false, root))).not.toContain(steps);
  expect(listFiles(chooseSuites(['crash-points'], false, root))).toContain(steps);
  const all = chooseSuites([], true, root);
  expect(listFiles(all).toSorted()).toEqual([...new Set(listFiles(all))].toSorted());
  const extra = all.slice(all.findIndex(({ isExtra }) => isExtra));
  expect(extra.every(({ isExtra }) => isExtra)).toBe(true);
  expect(listFiles(extra)).toContain(steps);
  expect(extra.map(({ suite }) => suite.name)).toContain('chaos');
});

test('chooses a single test file, with or without a line number', () => {
  const chosen = chooseSuites(['./test/store/commit.test.ts:12', 'types'], false, root);
  expect(chosen.map(({ suite, files }) => [suite.name, files])).toEqual([
    ['types', []],
    ['store', ['test/store/commit.test.ts']],
  ]);
});

test('rejects an unknown name and lists all suites', () => {
  expect(() => listNames(['store', 'stor', 'test/none.test.ts'])).toThrow(
    /^stor, test\/none\.test\.ts is neither a suite nor a test file\. Suites: .*store/,
  );
});
