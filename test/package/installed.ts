import { afterAll, beforeAll, describe, expect } from 'bun:test';
import { chmodSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { variables } from '../../local/endpoints.ts';
import { openInstance } from '../../local/instance.ts';
import { makeFolder } from '../support/at-end.ts';
import { readEnd } from '../support/command.ts';

export const instance = openInstance('test', process.env);

type Ended = ReturnType<typeof readEnd>;

interface Installed {
  /** The folder in which the package is installed. */
  readonly home: string;
  /** The folder in which it keeps downloads and its instance. */
  readonly data: string;
  run(cwd: string, ...command: readonly string[]): Ended;
  planbase(...args: readonly string[]): Ended;
}

/** Defines tests once for each way to install the npm package. */
export function describeInstalled(defineTests: (installed: Installed) => void): void {
  const folder = makeFolder();
  const data = join(folder, 'data', 'planbase');

  const env: Record<string, string | undefined> = {
    ...process.env,
    ...Object.fromEntries(Object.values(variables).map((name) => [name, undefined])),
    PLANBASE_INSTANCE: undefined,
    // Between the ports of `./dev up` and those of the test instance.
    PLANBASE_PORT_BASE: String(instance.ports.api - 50),
    XDG_DATA_HOME: join(folder, 'data'),
  };

  async function run(cwd: string, ...command: readonly string[]) {
    return readEnd(Bun.spawn([...command], { cwd, env, stdio: ['ignore', 'pipe', 'pipe'] }));
  }

  // The user who runs the engines must have access.
  chmodSync(folder, 0o755);

  describe.each([
    [
      'a tarball',
      async () =>
        join(
          folder,
          (await run(instance.root, 'npm', 'pack', '--silent', `--pack-destination=${folder}`)).output.trim(),
        ),
      [],
    ],
    // npm 12 runs no scripts by default, so Bun lacks its binary. It also refuses git URLs without the flag.
    [
      'its repository, without scripts',
      async () => `git+file://${instance.root}`,
      ['--ignore-scripts', '--allow-git=root'],
    ],
  ])('installed from %s in an empty folder', (name, locate, options) => {
    const home = join(folder, name.replaceAll(/\W+/g, '-'));
    const planbase = (...args: readonly string[]) => run(home, 'npx', 'planbase', ...args);

    beforeAll(async () => {
      mkdirSync(home);
      const source = await locate();
      const flags = ['--prefer-offline', '--no-audit', '--no-fund', ...options];
      expect(await run(home, 'npm', 'install', ...flags, source)).toMatchObject({ code: 0 });
    });
    afterAll(async () => {
      await planbase('down', '--purge');
    });

    defineTests({ home, data, run, planbase });
  });
}
