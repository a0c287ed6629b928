/**
 * Runs a k6 script on Bun: `bun load/runner/main.ts [--out json=FILE.gz] SCRIPT`. Supports the features that the scripts
 * in load/ use, and rejects others. Has the exit codes of k6.
 */
import { createWriteStream } from 'node:fs';
import { resolve } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { parseArgs } from 'node:util';
import { createGzip } from 'node:zlib';
import { toReason } from '../../src/lib/error-reason.ts';
import { Metrics } from './metrics.ts';
import { readOptions, type Scenario } from './options.ts';
import { InvalidOptions } from './refusals.ts';
import { type Iterate, runScenario } from './scenarios.ts';
import { Vu } from './vu.ts';

const exitCodes = { thresholdMissed: 99, invalidOptions: 104, interrupted: 105, scriptFailed: 107 };
/** Maximum number of printed errors. */
const maxErrors = 10;

async function run(file: string, pointsFile: string | undefined, signal: AbortSignal): Promise<number> {
  const metrics = new Metrics();
  const makeVu = (id: number, data?: string) =>
    new Vu({ file, id, data, env: { ...process.env } }, (point) => metrics.add(point));
  const first = makeVu(0);
  const script = await first.loaded;
  const { scenarios, thresholds, setupTimeoutMs, teardownTimeoutMs } = readOptions(script);
  for (const [name, type] of script.metrics) metrics.define(name, type);
  metrics.addThresholds(thresholds);

  const runOnce = async (vu: Vu, name: 'setup' | 'teardown', withinMs: number) => {
    await vu.loaded;
    if (!script.functions.includes(name)) return undefined;
    const timeout = Bun.sleep(withinMs).then(() => {
      throw new Error(`${name} took more than ${withinMs / 1_000}s. Increase the option ${name}Timeout.`);
    });
    return Promise.race([vu.run({ name }), timeout]);
  };
  const closePoints = pointsFile === undefined ? undefined : writePoints(metrics, pointsFile);
  try {
    const data = await runOnce(first, 'setup', setupTimeoutMs);
    await runScenarios(scenarios, (id) => makeVu(id, data), metrics, signal);
    await runOnce(makeVu(0, data), 'teardown', teardownTimeoutMs);
  } finally {
    await closePoints?.();
  }
  const { text, isMet } = metrics.summarize();
  console.log(`\n${text}\n`);
  if (signal.aborted) return exitCodes.interrupted;
  return isMet ? 0 : exitCodes.thresholdMissed;
}

async function runScenarios(
  scenarios: readonly Scenario[],
  makeVu: (id: number) => Vu,
  metrics: Metrics,
  signal: AbortSignal,
): Promise<void> {
  const all: Vu[] = [];
  let errors = 0;
  const prepare = async ({ name, exec, executor }: Scenario) => {
    const add = (metric: string, value: number) => metrics.add({ metric, value, tags: { scenario: name } });
    const startVu = async (): Promise<Iterate> => {
      const vu = makeVu(all.length + 1);
      all.push(vu);
      await vu.loaded;
      return async (iterationInTest) => {
        const beganMs = performance.now();
        await vu.run({ name: exec, scenario: { name, iterationInTest } }).catch((error: unknown) => {
          errors += 1;
          if (errors <= maxErrors) console.error(toReason(error));
        });
        add('iterations', 1);
        add('iteration_duration', performance.now() - beganMs);
      };
    };
    const vus = await Promise.all(Array.from({ length: executor.vus }, startVu));
    return () =>
      runScenario(executor, { vus, startVu, onDropped: () => add('dropped_iterations', 1), signal });
  };
  const prepared = await Promise.all(scenarios.map(prepare));
  await Promise.all(prepared.map((start) => start()));
  for (const vu of all) vu.stop();
}

/** Writes all further points in k6's format. Returns a function that closes the file. */
function writePoints(metrics: Metrics, path: string): () => Promise<void> {
  const points = createGzip({ level: 1 });
  const written = pipeline(points, createWriteStream(path));
  metrics.onPoint = ({ metric, ...point }) => {
    const data = { time: new Date(), ...point };
    // Requests may still be answered after the end.
    if (points.writable) points.write(`${JSON.stringify({ metric, type: 'Point', data })}\n`);
  };
  return () => {
    points.end();
    return written;
  };
}

try {
  const { values, positionals } = parseArgs({ allowPositionals: true, options: { out: { type: 'string' } } });
  const [script] = positionals;
  const [, pointsFile] = /^json=(.+\.gz)$/.exec(values.out ?? '') ?? [];
  if (script === undefined || (values.out !== undefined && pointsFile === undefined))
    throw new InvalidOptions('Name a script, and optionally --out json=FILE.gz.');
  const interrupted = new AbortController();
  process.once('SIGINT', () => interrupted.abort()).once('SIGTERM', () => interrupted.abort());
  process.exit(await run(resolve(script), pointsFile, interrupted.signal));
} catch (error) {
  console.error(toReason(error));
  process.exit(error instanceof InvalidOptions ? exitCodes.invalidOptions : exitCodes.scriptFailed);
}
