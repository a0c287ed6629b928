import { basename, join } from 'node:path';
import { Zip, ZipDeflate } from 'fflate';
import { listFileSets } from '../cli/fetch/sources.ts';
import type { Bench, Place } from './bench.ts';
import { writeFederalFiles } from './federal-files.ts';
import { federal, listPlans, type StandardPlan } from './federal-market.ts';
import { type Fact, makeFolder, toTable, untilCopied } from './imports.ts';

export const fetchBench: Bench = {
  name: 'fetch',
  about: 'fetch --state TX from zipped files of the federal size on a local server',
  usesDevUp: true,
  async run(place) {
    await untilCopied(place);
    return toTable(await measureFetch(place, listPlans()));
  },
};

export async function measureFetch(place: Place, plans: readonly StandardPlan[]): Promise<Fact[]> {
  const folder = await makeFolder(place);
  const archives = await writeArchives(folder, plans);
  await using server = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    fetch(request) {
      const path = archives.get(basename(request.url));
      return path === undefined ? new Response(null, { status: 404 }) : new Response(Bun.file(path));
    },
  });
  const command = [join(import.meta.dir, '..', 'cli', 'main.ts'), 'fetch', String(federal.planYear)];
  const files = ['--state', 'TX', '--base-url', server.url.href, '--folder', folder, '--wait'];
  const api = ['--url', place.apiUrl, '--token', place.token];
  const beganMs = performance.now();
  const child = Bun.spawn([process.execPath, ...command, ...files, ...api], { stderr: 'pipe' });
  place.started.defer(async () => child.kill());
  const stages = new Map([
    ['downloaded and checked', /^Reading the \d+ plans/m],
    ['stored, quotes are right', /^Quotes now include/m],
    ['searchable (aim: 90)', /Search has caught up/],
  ]);
  const facts: Fact[] = [];
  for await (const text of child.stderr.pipeThrough(new TextDecoderStream())) {
    process.stderr.write(text);
    for (const [name, line] of stages)
      if (line.test(text)) facts.push([name, (performance.now() - beganMs) / 1_000, 's']);
  }
  if ((await child.exited) !== 0 || facts.length !== stages.size) throw new Error('fetch did not succeed');
  const usage = child.resourceUsage();
  return [
    ...facts,
    ['fetch, CPU', Number(usage?.cpuTime.total) / 1e6, 's'],
    ['fetch, peak memory (aim: 700)', (usage?.maxRSS ?? 0) / 1_048_576, 'MiB'],
  ];
}

/** Writes the required files. Returns their paths by their published names. */
async function writeArchives(folder: string, plans: readonly StandardPlan[]): Promise<Map<string, string>> {
  // Both lists have plans, benefits, rates, service areas and rating areas in this order.
  const sources = listFileSets(federal.planYear, undefined, {}).flatMap((set) => set.sources);
  const archives = new Map<string, string>();
  for (const [index, table] of (await writeFederalFiles(folder, plans)).entries()) {
    const parts: Uint8Array[] = [];
    const zip = new Zip((_, part) => parts.push(part));
    const entry = new ZipDeflate(basename(table), { level: 1 });
    zip.add(entry);
    for await (const chunk of Bun.file(table).stream()) entry.push(chunk);
    entry.push(new Uint8Array(), true);
    zip.end();
    await Bun.write(`${table}.zip`, new Blob(parts));
    archives.set(sources[index]?.name ?? '', `${table}.zip`);
  }
  return archives;
}
