import { expect, test } from 'bun:test';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeFolder } from '../../test/support/at-end.ts';
import { hashName, hashPageSources } from './page-sources.ts';
import { readPage } from './read-page.ts';

/** A release whose build copies a rule into `main.js`, and then runs `afterwards`. */
async function makeRelease(afterwards = '') {
  const root = makeFolder();
  const write = (path: string, text: string) => Bun.write(join(root, path), text);
  const files = {
    'package.json': '{"dependencies":{"preact":"1.0.0"}}',
    'src/plan/rule.ts': 'old',
    'web/generated/main.js': 'released',
    'web/build.ts': `require('node:fs').appendFileSync('builds', '.');
      console.log(JSON.stringify({ 'main.js': await Bun.file('src/plan/rule.ts').text() }));
      ${afterwards}`,
    builds: '',
  };
  for (const [path, text] of Object.entries(files)) await write(path, text);
  await write(`web/generated/${hashName}`, JSON.stringify(hashPageSources(root)));
  return { root, write, countBuilds: () => readFileSync(join(root, 'builds')).length };
}

test("a release's bundles are used until a source or a package changes, and each change is built once", async () => {
  const { root, write, countBuilds } = await makeRelease();
  await write('src/plan/rule.test.ts', 'no source');
  expect(await readPage(root)).toEqual({ 'main.js': 'released' });
  await write('package.json', '{"dependencies":{"preact":"2.0.0"}}');
  expect(await readPage(root)).toEqual({ 'main.js': 'old' });
  await write('src/plan/rule.ts', 'new');
  expect([await readPage(root), await readPage(root)]).toEqual(Array(2).fill({ 'main.js': 'new' }));
  expect(countBuilds()).toBe(2);
});

test('builds at the same time replace a damaged cache with one whole file', async () => {
  const { root, write } = await makeRelease();
  await write('src/plan/rule.ts', 'new');
  await write('.planbase/page.json', '{"hash":');
  const pages = await Promise.all([1, 2, 3].map(() => readPage(root)));
  const { bundles } = await Bun.file(join(root, '.planbase/page.json')).json();
  expect([...pages, bundles]).toEqual(Array(4).fill({ 'main.js': 'new' }));
  expect(readdirSync(join(root, '.planbase'))).toEqual(['page.json']);
});

test('a folder that cannot be written still gets the current page', async () => {
  const { root, write } = await makeRelease();
  await write('src/plan/rule.ts', 'new');
  await write('.planbase', 'Unlike permissions, a file in its place also stops root.');
  expect(await readPage(root)).toEqual({ 'main.js': 'new' });
});

test('a build during which a source changed is not kept', async () => {
  const { root, write } = await makeRelease(`await Bun.write('src/plan/rule.ts', 'newer');`);
  await write('src/plan/rule.ts', 'new');
  await readPage(root);
  expect(readdirSync(root)).not.toContain('.planbase');
});

test('a build that fails says why, and no older page takes its place', async () => {
  const { root, write } = await makeRelease(`console.error('A text has no translation.'); process.exit(1);`);
  await write('src/plan/rule.ts', 'new');
  await expect(readPage(root)).rejects.toThrow('A text has no translation.');
});
