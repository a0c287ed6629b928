import { expect, test } from 'bun:test';
import { copyFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../src/lib/terminal/program.ts';
import { makeFolder } from '../test/support/at-end.ts';
import { readEnd } from '../test/support/command.ts';

const planted = [
  'cli/planted.ts',
  'compose/planted.ts',
  'contracts/planted.test.ts',
  'examples/planted.ts',
  'src/planted.test.ts',
  'src/planted.ts',
  'test/planted.test.ts',
];

test('an import of quotes fails in any source or test, unless it goes through #add-on', async () => {
  const project = makeFolder();
  for (const name of ['.dependency-cruiser.cjs', 'package.json', 'tsconfig.json'])
    copyFileSync(join(root, name), join(project, name));
  symlinkSync(join(root, 'node_modules'), join(project, 'node_modules'));
  const write = (path: string, text: string) => Bun.write(join(project, path), text);
  await write('quotes/add-on/service.ts', 'export type Answer = number;');
  await write('src/allowed.ts', "import '#add-on/service.ts';");
  for (const path of planted) await write(path, "import type { Answer } from '../quotes/add-on/service.ts';");

  const { code, output } = await readEnd(
    Bun.spawn(['npm', 'run', '--silent', 'arrows'], { cwd: project, stdio: ['ignore', 'pipe', 'pipe'] }),
  );
  expect(output.match(/(?<=error store-knows-no-quotes: )\S+/g)?.toSorted()).toEqual(planted);
  expect(code).not.toBe(0);
});
