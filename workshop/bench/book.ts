/** A broker's December: `./dev renewals` with a whole book. */
import { join } from 'node:path';
import type { Bench, Place } from './bench.ts';
import { copyToNextYear, writeFederalFiles } from './federal-files.ts';
import { federal, listTexasPlans, type StandardPlan } from './federal-market.ts';
import { untilIdle } from './harness/cpu.ts';
import { ownRoot, startApi } from './harness/processes.ts';
import { mapPair, takeTurns, toMeasure } from './harness/turns.ts';
import { makeFolder, runDev, runImport, timeDev, toTable, waitForReplicas } from './imports.ts';
import { openRedis, untilProjected } from './plans.ts';

const clientCount = 1_000;
const countyCount = 50;
const planYear = federal.planYear + 1;
const jobs = ['from the API, with no county in memory', 'the same again', 'from a published folder'];

export const bookBench: Bench = {
  name: 'book',
  about: `./dev renewals with ${clientCount} clients in ${countyCount} counties, among two years of Texas plans`,
  async run(place) {
    const { tookMs } = await renewBook(place, await prepareBook(place), ownRoot);
    return toTable(jobs.map((name, at) => [name, Number(tookMs[at]), 'ms']));
  },
  async compare(place, roots) {
    const book = await prepareBook(place);
    const turns = await takeTurns(roots, place.turns, (root) => renewBook(place, book, root));
    return {
      measures: jobs.map((name, at) => toMeasure(`${name}, ms`, turns, ({ tookMs }) => Number(tookMs[at]))),
      answers: new Map(turns.map((turn, at) => [`turn ${at + 1}`, mapPair(turn, ({ output }) => output)])),
    };
  },
};

/** Stores and publishes both years. Returns a folder with `clients.csv` and `site`. */
async function prepareBook(place: Place): Promise<string> {
  const plans = listTexasPlans();
  const folder = await makeFolder(place);
  await Bun.write(join(folder, 'clients.csv'), listClients(plans).join('\n'));
  const before = await writeFederalFiles(folder, plans);
  for (const files of [before, await copyToNextYear(before)]) {
    await runImport(place, files);
    await runDev(place, ['publish', join(folder, 'site'), ...files]);
  }
  await untilProjected(openRedis(place));
  await waitForReplicas(place);
  return folder;
}

/** Does the `jobs` with a checkout's command and a new API. The command fails unless every client has a quote. */
async function renewBook(place: Place, folder: string, root: string) {
  await using started = new AsyncDisposableStack();
  const { url, pid } = await startApi({ ...place, started }, root);
  const fromApi = ['--url', url, '--token', place.token];
  const args = [
    'renewals',
    join(folder, 'clients.csv'),
    '--year',
    `${planYear}`,
    '--out',
    join(folder, 'out.xlsx'),
  ];
  const runs = [];
  for (const source of [fromApi, fromApi, ['--from', join(folder, 'site')]]) {
    await untilIdle(pid);
    runs.push(await timeDev(place, [...args, ...source], root));
  }
  return { tookMs: runs.map(({ tookMs }) => tookMs), output: runs.map(({ output }) => output.split('\n')) };
}

/** The counties are spread over all rating areas, so every plan of the state is loaded. */
function listClients(plans: readonly StandardPlan[]): string[] {
  const { areas = [] } = plans[0]?.insurer.state ?? {};
  const rows = Array.from({ length: clientCount }, (_, at) => {
    const area = (at % countyCount) % areas.length;
    const county = areas[area]?.[Math.floor((at % countyCount) / areas.length)];
    const sold = plans.filter(
      ({ insurer, isDental, metalLevel }) =>
        insurer.areas.includes(area + 1) && !isDental && metalLevel !== 'Catastrophic',
    );
    const ages = [22 + (at % 42), 22 + (at % 39), 1 + (at % 20)].slice(0, 1 + (at % 3));
    return `Client ${at},${county},${30_000 + 70 * at},${ages.join(' ')},${sold[at % sold.length]?.id}`;
  });
  return ['Client,County,Income,Ages,Current plan', ...rows];
}
