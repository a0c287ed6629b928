import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { runCommand } from '../../local/run-command.ts';

/** Installs the locked packages of the folder `source` into another folder. */
export async function installPackages(source: string, folder: string, signal: AbortSignal): Promise<void> {
  for (const name of ['package.json', 'package-lock.json']) cpSync(join(source, name), join(folder, name));
  await runCommand(['npm', 'ci', '--ignore-scripts', '--no-audit', '--no-fund'], { cwd: folder, signal });
}
