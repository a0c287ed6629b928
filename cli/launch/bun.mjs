/** Finds the Bun that npm has installed, and runs it. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { accessSync, constants, existsSync, readFileSync, realpathSync, renameSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { constants as system } from 'node:os';
import { dirname, join } from 'node:path';
import { takeTurn } from './turn.mjs';

/** Bun's package has a short text in place of its binary, until its install script or `provideBun` replaces it. */
const placeholderBytes = 100_000;

/**
 * Returns the path of Bun's binary, which has the same name on every system. It does not run Bun's install script, which
 * may download a binary that no lockfile has a checksum for.
 *
 * @param {string} root
 */
export async function provideBun(root) {
  const folder = findPackage(root);
  const binary = join(folder, 'bin', 'bun.exe');
  const isThere = () => (statSync(binary, { throwIfNoEntry: false })?.size ?? 0) > placeholderBytes;
  if (isThere()) return binary;
  try {
    accessSync(dirname(binary), constants.W_OK);
  } catch (cause) {
    throw new Error(`Run this command once as the owner of ${folder}, to complete its installation.`, {
      cause,
    });
  }
  await takeTurn(join(dirname(binary), '.planbase-turns'), async () => {
    if (!isThere()) renameSync(findSystemBinary(folder), binary);
  });
  return binary;
}

/**
 * Bun has an optional package for each system. npm may install those of both C libraries, of which only one runs.
 *
 * @param {string} folder of the package bun
 */
function findSystemBinary(folder) {
  const manifest = realpathSync(join(folder, 'package.json'));
  const { optionalDependencies } = JSON.parse(readFileSync(manifest, 'utf8'));
  const file = process.platform === 'win32' ? 'bun.exe' : 'bun';
  const found = Object.keys(optionalDependencies)
    .flatMap((name) =>
      (createRequire(manifest).resolve.paths(name) ?? []).map((at) => join(at, name, 'bin', file)),
    )
    .find((path) => existsSync(path) && spawnSync(path, ['--version']).status === 0);
  if (found !== undefined) return found;
  throw new Error(
    'npm did not install a Bun that runs on this system. Check the network connection, and install again.',
  );
}

/**
 * npm installs Bun into this package's folder, or into one above it.
 *
 * @param {string} folder
 * @returns {string}
 */
function findPackage(folder) {
  const found = join(folder, 'node_modules', 'bun');
  if (existsSync(found)) return found;
  if (dirname(folder) !== folder) return findPackage(dirname(folder));
  throw new Error('The npm package bun is missing. Install planbase again, without --omit=optional.');
}

/**
 * Runs Bun as if it were this process: it gets the signals, and this process ends as it does.
 *
 * @param {string} binary
 * @param {string} root
 * @param {string[]} args
 */
export async function runBun(binary, root, args) {
  // Files that the user names are relative to DEV_CALLED_IN.
  const env = { ...process.env, DEV_CALLED_IN: process.cwd(), PLANBASE_LAUNCHER: String(process.pid) };
  const bun = spawn(binary, args, { cwd: root, env, stdio: 'inherit' });
  const signals = /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP']);
  // On Windows, Ctrl-C reaches both processes, and `kill` would end Bun before it has cleaned up.
  const isWindows = process.platform === 'win32';
  for (const name of signals) process.on(name, () => isWindows || bun.kill(name));
  /** @type {[code?: number | null, signal?: NodeJS.Signals | null]} */
  const [code, signal] = /** @type {[]} */ (await once(bun, 'exit'));
  process.exitCode = signal ? 128 + system.signals[signal] : (code ?? 1);
  for (const name of signals) process.removeAllListeners(name);
  // Shells stop a loop only if the command died of the signal.
  if (!isWindows && signals.some((name) => name === signal)) process.kill(process.pid, signal ?? undefined);
}
