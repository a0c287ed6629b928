import { expect, test } from 'bun:test';
import { Glob } from 'bun';
import { readEnd } from '../support/command.ts';
import { root, tool } from './tools.ts';

test('the workflows pass actionlint', async () => {
  const files = [...new Glob('.github/workflows/*.{yml,yaml}').scanSync({ cwd: root, dot: true })];
  expect(files).not.toEqual([]);
  // Without a PATH, the result does not depend on whether the machine has shellcheck.
  const child = Bun.spawn([tool('actionlint'), ...files, 'examples/update-site.yml'], {
    cwd: root,
    env: {},
    stderr: 'pipe',
  });
  expect(await readEnd(child)).toEqual({ code: 0, output: '', errors: '' });
}, 60_000);
