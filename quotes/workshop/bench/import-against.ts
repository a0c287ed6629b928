/** Imports the files of a large state again, with each side's own command, API, and store. */
import { join } from 'node:path';
import type { Place } from '../../../workshop/bench/bench.ts';
import { listTexasPlans } from '../../../workshop/bench/federal-market.ts';
import { startApi } from '../../../workshop/bench/harness/processes.ts';
import { startSides } from '../../../workshop/bench/harness/sides.ts';
import {
  type Findings,
  mapPair,
  type Pair,
  takeTurn,
  takeTurns,
  toMeasure,
} from '../../../workshop/bench/harness/turns.ts';
import { fillStore, makeFolder } from '../../../workshop/bench/imports.ts';
import { writeFederalFiles } from './federal-files.ts';

export async function compareRepeatedImport(place: Place, roots: Pair<string>): Promise<Findings> {
  const folder = await makeFolder(place);
  const files = await writeFederalFiles(folder, listTexasPlans());
  const sides = await takeTurn(await startSides(place, roots), async (side) => {
    await fillStore(side, files);
    return { root: side.root, url: (await startApi(side)).url };
  });
  const turns = await takeTurns(sides, place.turns, ({ root, url }) =>
    importAgain(place, [join(root, 'dev'), 'import', ...files, '--url', url, '--token', place.token], folder),
  );
  return {
    measures: [
      toMeasure('importing Texas again, ms', turns, ({ tookMs }) => tookMs),
      toMeasure("  the command's CPU, ms", turns, ({ cpuMs }) => cpuMs),
    ],
    answers: new Map(turns.map((turn, at) => [`turn ${at + 1}`, mapPair(turn, ({ outcomes }) => outcomes)])),
  };
}

async function importAgain({ devEnv, started }: Place, command: string[], cwd: string) {
  const beganMs = performance.now();
  const child = Bun.spawn(command, { cwd, env: devEnv, stdio: ['ignore', 'ignore', 'pipe'] });
  started.defer(async () => child.kill());
  const [code, report] = await Promise.all([child.exited, child.stderr.text()]);
  const tookMs = performance.now() - beganMs;
  // The last count of each outcome is the final one.
  const counts = report.matchAll(/([\d,]+) (created|replaced|unchanged|deleted|kept|failed)\b/g);
  const outcomes = Object.fromEntries(counts.map(([, count, outcome]) => [outcome, count]));
  if (code !== 0 || !('unchanged' in outcomes)) throw new Error(`The import failed: ${report.slice(-2_000)}`);
  return { tookMs, cpuMs: Number(child.resourceUsage()?.cpuTime.total) / 1e3, outcomes };
}
