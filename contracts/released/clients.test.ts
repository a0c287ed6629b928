import { expect, test } from 'bun:test';
import { mkdirSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { runCommand } from '../../local/run-command.ts';
import { makeFolder } from '../../test/support/at-end.ts';
import { listSince } from '../../test/upgrade/releases.ts';

const root = join(import.meta.dir, '../..');
const folder = makeFolder(join(root, '.planbase'));

/** A shallow clone lacks them. */
const hasCommit = (commit: string) => Bun.spawnSync(['git', '-C', root, 'cat-file', '-e', commit]).success;

const available = listSince('91b6455').filter(({ commit }) => hasCommit(commit));

test.each(available.map(({ name, commit }) => [name, commit]))(
  'the client programs of %s work, unchanged',
  async (_, commit) => {
    const own = join(folder, commit);
    mkdirSync(own);
    await runCommand(['sh', '-c', `git archive ${commit} | tar -x -C ${own}`], { cwd: root });
    // Only the packages, and the addresses and tokens of the running instance, come from today's code.
    for (const path of ['node_modules', 'cli', 'local', 'test/support']) {
      rmSync(join(own, path), { recursive: true, force: true });
      symlinkSync(join(root, path), join(own, path));
    }
    // The helper that loads the example plans has moved.
    const customer = Bun.file(join(own, 'test/clients/customer.ts'));
    if (await customer.exists())
      await customer.write((await customer.text()).replace('local/examples.ts', 'cli/examples.ts'));
    const preload = join(import.meta.dir, 'patient-fetch.ts');
    const options = ['--cwd', own, '--timeout', '60000', '--preload', preload, '--path-ignore-patterns=none'];
    // A bare name would also select files of the same name in other folders.
    const tests = readdirSync(join(own, 'test/clients'))
      .filter((name) => /^[a-z]+\.test\.ts$/.test(name))
      .map((name) => `./test/clients/${name}`);
    const child = Bun.spawn([process.execPath, 'test', ...options, ...tests], {
      // Without a buffer, the threads of an old `sync.py` can print two messages on one line, and its test counts lines.
      env: { ...process.env, PYTHONUNBUFFERED: undefined },
      stdio: ['ignore', 'inherit', 'inherit'],
    });
    expect(await child.exited).toBe(0);
  },
);
