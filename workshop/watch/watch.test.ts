import { expect, test } from 'bun:test';
import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeFolder } from '../../test/support/at-end.ts';
import { until } from '../../test/support/until.ts';
import { chooseGenerator } from './apply-changes.ts';
import { watchSources } from './sources.ts';

test('sources and the contract are noticed each time that an editor replaces them, and tests are not', async () => {
  const root = makeFolder();
  mkdirSync(join(root, 'src/store'), { recursive: true });
  const seen = new Set();
  const watching = new AbortController();
  watchSources(root, watching.signal, async (paths) => {
    for (const path of paths) seen.add(path);
  });
  const sources = ['openapi.yaml', 'src/main.ts', 'src/store/commit.lua'];
  try {
    for (const text of ['first', 'second']) {
      seen.clear();
      for (const path of ['README.md', 'src/main.test.ts', ...sources]) {
        writeFileSync(join(root, `${path}~`), text);
        renameSync(join(root, `${path}~`), join(root, path));
      }
      await until('all are noticed', 30_000, async () => sources.every((path) => seen.has(path)));
      expect([...seen].sort()).toEqual(sources);
    }
  } finally {
    watching.abort();
  }
}, 90_000);

test.each([
  [['src/handlers/all.ts'], undefined],
  [['src/web/main.tsx'], ['src/web/build.ts']],
  [
    ['src/web/main.tsx', 'openapi.yaml'],
    ['run', 'generate'],
  ],
  [['src/web/generated/index.html', 'src/consumers/generated/asyncapi.yaml'], undefined],
])('a change of %j is followed by %j', (paths, generator) => {
  expect(chooseGenerator(paths)).toEqual(generator);
});
