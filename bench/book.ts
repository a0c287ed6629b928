/** A broker's December: `./dev renewals` with a whole book. */
import { join } from 'node:path';
import { table } from '../src/terminal/print.ts';
import type { Bench } from './bench.ts';
import { copyToNextYear, writeFederalFiles } from './federal-files.ts';
import { federal, listTexasPlans, type StandardPlan } from './federal-market.ts';
import { makeFolder, runDev, runImport, untilCopied } from './imports.ts';
import { openRedis, untilProjected } from './plans.ts';

const clientCount = 1_000;
const countyCount = 50;
const planYear = federal.planYear + 1;

export const bookBench: Bench = {
  name: 'book',
  about: `./dev renewals with ${clientCount} clients in ${countyCount} counties, among two years of Texas plans`,
  async run(place) {
    const plans = listTexasPlans();
    const folder = await makeFolder(place);
    const [clients, site] = [join(folder, 'clients.csv'), join(folder, 'site')];
    await Bun.write(clients, listClients(plans).join('\n'));
    const before = await writeFederalFiles(folder, plans);
    for (const files of [before, await copyToNextYear(before)]) {
      await runImport(place, files);
      await runDev(place, ['publish', site, ...files]);
    }
    await untilProjected(openRedis(place));
    await untilCopied(place);
    // The command fails unless every client has a quote.
    const renew = (...options: string[]) =>
      runDev(place, [
        'renewals',
        clients,
        '--year',
        `${planYear}`,
        '--out',
        join(folder, 'out.xlsx'),
        ...options,
      ]);
    return table([
      ['from the API, with no county in memory', await renew(), 's'],
      ['the same again', await renew(), 's'],
      ['from a published folder', await renew('--from', site), 's'],
    ]);
  },
};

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
