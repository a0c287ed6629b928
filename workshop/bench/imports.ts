import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import type { Redis } from 'ioredis';
import { table } from '../../src/lib/terminal/print.ts';
import type { LonePlace, Place } from './bench.ts';
import { measurePeakMiB } from './harness/memory.ts';
import { ownRoot } from './harness/processes.ts';
import { openRedis, untilProjected } from './plans.ts';

export type Measurement = readonly [name: string, value: number, unit: string];

export const toTable = (facts: readonly Measurement[]): string =>
  table(facts.map(([name, value, unit]) => [name, value.toFixed(0).padStart(7), unit]));

export async function makeFolder({ started }: LonePlace): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'planbase-bench-'));
  started.defer(() => rm(folder, { recursive: true }));
  return folder;
}

/** Returns a function that names the time since now. */
export function startClock(): (name: string) => Measurement {
  const beganMs = performance.now();
  return (name) => [name, (performance.now() - beganMs) / 1_000, 's'];
}

/** Runs `./dev import`, and returns what that process has used. */
export async function runImport({ root, apiUrl, token, devEnv, started }: Place, files: readonly string[]) {
  // Only this checkout has the instance, which the command finds by itself.
  const target = root === ownRoot ? [] : ['--url', apiUrl, '--token', token];
  const importer = Bun.spawn([join(root, 'dev'), 'import', ...files, ...target], {
    // An import without a file of plans writes its findings here.
    cwd: dirname(files[0] ?? '.'),
    env: devEnv,
    stdio: ['ignore', 'inherit', 'inherit'],
  });
  started.defer(async () => importer.kill());
  const [exitCode, peakMiB] = await Promise.all([importer.exited, measurePeakMiB(importer)]);
  if (exitCode !== 0) throw new Error(`The import ended with exit code ${exitCode}.`);
  return { cpuS: Number(importer.resourceUsage()?.cpuTime.total) / 1e6, peakMiB };
}

/** Imports files, and waits until searches and the history have the plans. */
export async function measureImport(
  place: Place,
  redis: Redis,
  files: readonly string[],
): Promise<[stored: Measurement, searchable: Measurement, inHistory: Measurement]> {
  const since = startClock();
  await runImport(place, files);
  const stored = since('stored');
  await untilProjected(redis, ['pending'], place.names);
  const searchable = since('searchable');
  await untilProjected(redis, ['pending', 'pending:history'], place.names);
  return [stored, searchable, since('in the history')];
}

/** Imports each list of files, and waits until the engines have nothing left to do for them. */
export async function fillStore(place: Place, ...imports: (readonly string[])[]): Promise<void> {
  const redis = openRedis(place);
  for (const files of imports) await measureImport(place, redis, files);
  await waitForReplicas(place);
}

/** Waits until the search index, which must have plans, is no longer being filled and has its replica. */
export async function waitForReplicas({ elasticsearchUrl, names }: Place): Promise<void> {
  const readMapping = async () => (await fetch(`${elasticsearchUrl}/${names.plans}/_mapping`)).text();
  while ((await readMapping()).includes('isFilling')) await Bun.sleep(500);
}

/** Runs a whole command. Throws unless it succeeds. */
export async function timeDev({ devEnv, started }: Place, args: readonly string[], root = ownRoot) {
  const beganMs = performance.now();
  const child = Bun.spawn([join(root, 'dev'), ...args], { env: devEnv, stdio: ['ignore', 'pipe', 'pipe'] });
  started.defer(async () => child.kill());
  const [output, errors] = await Promise.all([child.stdout.text(), child.stderr.text()]);
  if ((await child.exited) !== 0) throw new Error(`./dev ${args[0]} failed: ${errors.slice(-2_000)}`);
  return { tookMs: performance.now() - beganMs, output };
}

/** Returns the seconds that a whole command takes. */
export async function runDev(place: Place, args: readonly string[], root = ownRoot): Promise<string> {
  return ((await timeDev(place, args, root)).tookMs / 1_000).toFixed(1);
}
