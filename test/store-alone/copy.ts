/** A copy of the checkout without `quotes/` and without the packages that only they need. */
import { expect } from 'bun:test';
import { chmodSync, existsSync, mkdirSync, readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { quotePackages } from '../../cli/launch/package-sets.mjs';
import { testElasticsearchVariable } from '../../local/endpoints.ts';
import { openInstance } from '../../local/instance.ts';
import { choosePorts } from '../../local/ports.ts';
import { runCommand } from '../../local/run-command.ts';
import { makeFolder } from '../support/at-end.ts';
import { copyCheckout } from '../support/checkout.ts';

const { root, cacheFolder } = openInstance('test', process.env);

/** The tests of one checkout use ports up to 334 above its base. */
const portOffset = 400;

/** Fills a new folder with links to the entries of another, so that nothing that is added reaches the original. */
function linkEntries(source: string, target: string, leftOut: readonly string[] = []): void {
  mkdirSync(target, { recursive: true });
  for (const name of existsSync(source) ? readdirSync(source) : []) {
    const inner = leftOut
      .filter((path) => path.startsWith(`${name}/`))
      .map((path) => path.slice(name.length + 1));
    if (inner.length > 0) linkEntries(join(source, name), join(target, name), inner);
    else if (!leftOut.includes(name)) symlinkSync(join(source, name), join(target, name));
  }
}

/** Returns the folder of a new copy, which is removed like `atEnd` says. */
export async function copyStore(): Promise<string> {
  const copy = makeFolder();
  // As root, the engines run as another user.
  chmodSync(copy, 0o755);
  // Some tests read earlier releases from the history. This borrows it, and changes nothing in the checkout.
  await runCommand(['git', 'clone', '--quiet', '--shared', '--no-checkout', root, copy], {});
  copyCheckout(copy, (file) => !file.startsWith('quotes/'));
  await runCommand(['git', 'add', '--all'], { cwd: copy });
  linkEntries(join(root, 'node_modules'), join(copy, 'node_modules'), quotePackages);
  linkEntries(cacheFolder, join(copy, '.planbase/cache'));
  return copy;
}

/** Runs `./dev test` in the copy, on an instance and ports of its own, and fails with its output unless all passes. */
export async function expectTestsPass(copy: string, operands: readonly string[] = []): Promise<void> {
  const env = {
    ...process.env,
    PLANBASE_PORT_BASE: String(choosePorts('dev', process.env['PLANBASE_PORT_BASE']).api + portOffset),
    PLANBASE_TEST_EVERYTHING: undefined,
    [testElasticsearchVariable]: undefined,
  };
  const child = Bun.spawn(['./dev', 'test', ...operands], { cwd: copy, env, stdin: 'ignore' });
  let output = '';
  for await (const text of child.stdout.pipeThrough(new TextDecoderStream())) {
    process.stdout.write(text);
    output += text;
  }
  expect(await child.exited, `Without quotes/:\n${output}`).toBe(0);
}
