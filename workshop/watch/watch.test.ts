import { expect, test } from 'bun:test';
import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { makeFolder } from '../../test/support/at-end.ts';
import { until } from '../../test/support/until.ts';
import { chooseGenerator } from './apply-changes.ts';
import { watchSources } from './sources.ts';

test('sources and the contract are noticed each time that an editor replaces them, and tests are not', async () => {
  const root = makeFolder();
  const sources = [
    'contracts/asyncapi.yaml',
    'examples/census.csv',
    'files/sheets/csv.ts',
    'generator/main.ts',
    'openapi.yaml',
    'packages/planbase-client/index.ts',
    'quotes/rules/plan-name.ts',
    'src/initializer.js',
    'src/store/commit.lua',
    'web/main.tsx',
  ];
  const ignored = ['README.md', 'src/main.test.ts', 'examples/catalog/catalog.ts'];
  for (const path of [...ignored, ...sources]) mkdirSync(dirname(join(root, path)), { recursive: true });
  const seen = new Set();
  const watching = new AbortController();
  watchSources(root, watching.signal, async (paths) => {
    for (const path of paths) seen.add(path);
  });
  try {
    for (const text of ['first', 'second']) {
      seen.clear();
      for (const path of [...ignored, ...sources]) {
        writeFileSync(join(root, `${path}~`), text);
        renameSync(join(root, `${path}~`), join(root, path));
      }
      await until('all are noticed', 30_000, async () => sources.every((path) => seen.has(path)));
      expect([...seen].sort()).toEqual(sources);
    }
    renameSync(join(root, 'src/store'), join(root, 'src/moved'));
    await until('a moved folder is noticed', 30_000, async () => seen.has('src/moved'));
    writeFileSync(join(root, 'src/moved/new.ts'), '');
    await until('it is still watched', 30_000, async () => seen.has('src/moved/new.ts'));
  } finally {
    watching.abort();
  }
});

test.each([
  [['src/handlers/all.ts'], undefined],
  [['quotes/web/messages/es.po'], ['quotes/web/messages/write-types.ts']],
  [['generator/main.ts'], ['run', 'generate']],
  [
    ['web/main.tsx', 'openapi.yaml'],
    ['run', 'generate'],
  ],
  [['generator/example/generated', 'src/consumers/generated/asyncapi.yaml'], undefined],
])('in watch mode, a change of %j runs the generator %j', (paths, generator) => {
  expect(chooseGenerator(paths)).toEqual(generator);
});
