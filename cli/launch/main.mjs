/**
 * Gets from Node.js to Bun. This folder runs before anything is installed, so it is JavaScript for Node.js 18, without
 * packages.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { provideBun, runBun } from './bun.mjs';
import { install, isForProduction } from './install.mjs';
import { chooseSet } from './package-sets.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));
const args = process.argv.slice(2);

try {
  if (args[0] === '--prepare-dev') await prepareDev(args[1]);
  else await runPlanbase();
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}

/**
 * Prints the program that `./dev` is to run. The shell then becomes Bun, with no process in between.
 *
 * @param {string | undefined} command
 */
async function prepareDev(command) {
  await install(root, chooseSet(command));
  await provideBun(root);
  console.log(isForProduction(root) ? 'cli/main.ts' : 'workshop/main.ts');
}

async function runPlanbase() {
  const isCheckout = existsSync(join(root, 'dev'));
  // `planbase` has no command that needs the tools.
  const set = chooseSet(args[0]) === 'clients' ? 'clients' : 'service';
  if (isCheckout) await install(root, set);
  await runBun(await provideBun(root), root, ['cli/main.ts', ...args]);
}
