import { cpSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../src/lib/terminal/program.ts';

/** Copies the project as a clone would have it, but with the changes that are not committed. */
export function copyCheckout(target: string, isWanted = (_file: string) => true): void {
  const list = ['git', 'ls-files', '--cached', '--others', '--exclude-standard', '-z'];
  // Git also lists a file whose deletion is not committed yet.
  for (const file of Bun.spawnSync(list, { cwd: root }).stdout.toString().split('\0').filter(Boolean))
    if (isWanted(file) && existsSync(join(root, file)))
      cpSync(join(root, file), join(target, file), { verbatimSymlinks: true });
}
