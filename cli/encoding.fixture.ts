import { join } from 'node:path';
import { makeFolder } from '../test/support/at-end.ts';

/** Returns a new folder, with functions that run the command there, and write a file with one byte per character. */
export function openFolder() {
  const folder = makeFolder();

  async function run(...args: readonly string[]) {
    const child = Bun.spawn([process.execPath, 'cli/main.ts', ...args], {
      env: { ...process.env, DEV_CALLED_IN: folder },
      stdout: 'ignore',
      stderr: 'pipe',
    });
    return { errors: await child.stderr.text(), code: await child.exited };
  }

  const write = (name: string, text: string) => Bun.write(join(folder, name), Buffer.from(text, 'latin1'));

  return { folder, run, write };
}
