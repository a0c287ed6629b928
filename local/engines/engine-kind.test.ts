import { expect, test } from 'bun:test';
import { writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { makeFolder } from '../../test/support/at-end.ts';
import { readEnd } from '../../test/support/command.ts';

test.skipIf(process.platform !== 'linux').each([
  [true, 'Docker Desktop', { docker: 'docker-desktop []' }],
  [true, 'rootless Docker', { docker: `${hostname()} [name=rootless]` }],
  [false, 'Docker Engine', { docker: `${hostname()} []` }],
  [false, 'Docker Desktop and apt', { docker: 'docker-desktop []', 'apt-get': '', sudo: '' }],
])(
  'Compose is chosen: %p, on a Linux with only %s',
  async (expected, _, programs) => {
    const folder = makeFolder();
    for (const [name, output] of Object.entries(programs))
      writeFileSync(join(folder, name), `#!/bin/sh\necho '${output}'`, { mode: 0o755 });
    const script = `import { choosesCompose } from './engine-kind.ts';
    const folder = process.env.PATH;
    console.log(await choosesCompose({ folder, engineFolder: folder, cacheFolder: folder }, new Set()));`;
    const child = Bun.spawn([process.execPath, '-e', script], {
      cwd: import.meta.dir,
      env: { PATH: folder },
      stderr: 'pipe',
    });
    expect(await readEnd(child)).toEqual({ code: 0, output: `${expected}\n`, errors: '' });
  },
  60_000,
);
