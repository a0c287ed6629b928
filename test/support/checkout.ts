import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../src/lib/terminal/program.ts';

/** Copies the project as a clone would have it, but with the changes that are not committed. */
export function copyCheckout(target: string): void {
  const list = ['git', 'ls-files', '--cached', '--others', '--exclude-standard', '-z'];
  for (const file of Bun.spawnSync(list, { cwd: root }).stdout.toString().split('\0').filter(Boolean))
    cpSync(join(root, file), join(target, file), { verbatimSymlinks: true });
}
