import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Redis } from 'ioredis';
import { table } from '../local/print.ts';
import { planNumber, unique } from '../test/support/plans.ts';
import type { Bench, Place } from './bench.ts';
import { writeFederalFiles } from './federal-files.ts';
import { federal } from './federal-market.ts';
import { cpuUsOfTrees } from './harness/cpu.ts';
import { createPlan, openRedis, untilProjected } from './plans.ts';

export type Fact = readonly [name: string, value: number, unit: string];

const turns = 10;

/** Measure imports into an index that is in use. */
export const importBenches: readonly Bench[] = [
  {
    name: 'import',
    about: 'the import of the benchmark plans, into an index that has plans, and so a copy',
    async run(place) {
      const files = await writeFederalFiles(await makeFolder(place));
      await untilCopied(place);
      return toTable(await measureImport(place, openRedis(place), files));
    },
  },
  {
    name: 'growth',
    about: `${turns} imports of ${federal.plans} example plans, which have no benefits, one after the other`,
    async run(place) {
      const [folder, redis] = [await makeFolder(place), openRedis(place)];
      await untilCopied(place);
      const facts: Fact[] = [];
      for (let turn = 0; turn < turns; turn++) {
        const file = join(folder, `plans-${turn}.ndjson`);
        const plans = Array.from({ length: federal.plans }, () => JSON.stringify(planNumber(unique())));
        await Bun.write(file, plans.join('\n'));
        const [, [, seconds]] = await measureImport(place, redis, [file]);
        facts.push([`up to ${(turn + 1) * federal.plans} plans, searchable`, seconds, 's']);
      }
      return toTable(facts);
    },
  },
];

export const toTable = (facts: readonly Fact[]): string =>
  table(facts.map(([name, value, unit]) => [name, value.toFixed(0).padStart(7), unit]));

export async function makeFolder({ started }: Place): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'planbase-bench-'));
  started.defer(() => rm(folder, { recursive: true }));
  return folder;
}

/** Imports files as `./dev import` does, and waits until searches and the history have the plans. */
export async function measureImport(
  { apiUrl, token, processes, started }: Place,
  redis: Redis,
  files: readonly string[],
): Promise<[imported: Fact, searchable: Fact, ...Fact[]]> {
  const main = join(import.meta.dir, '..', 'cli', 'main.ts');
  const options = ['--url', apiUrl, '--token', token, '--org', 'example.com'];
  const readCpu = () => cpuUsOfTrees(processes.map(({ pid }) => pid));
  const [before, beganMs] = [readCpu(), performance.now()];
  const since = (name: string): Fact => [name, (performance.now() - beganMs) / 1_000, 's'];
  const importer = Bun.spawn([process.execPath, main, 'import', ...files, ...options], {
    stdio: ['ignore', 'inherit', 'inherit'],
  });
  started.defer(async () => importer.kill());
  const exitCode = await importer.exited;
  if (exitCode !== 0) throw new Error(`the import ended with ${exitCode}`);
  const imported = since('imported');
  await untilProjected(redis, ['pending']);
  const searchable = since('searchable');
  await untilProjected(redis);
  const usage = importer.resourceUsage();
  return [
    imported,
    searchable,
    since('in the history'),
    ['importer, CPU', Number(usage?.cpuTime.total) / 1e6, 's'],
    ...readCpu().map((us, i): Fact => [`${processes[i]?.name}, CPU`, (us - (before[i] ?? 0)) / 1e6, 's']),
    ['importer, most memory', (usage?.maxRSS ?? 0) / 1_048_576, 'MiB'],
  ];
}

/** Creates a plan, and waits until the index, which is then no longer being filled, has its copy. */
export async function untilCopied({ apiUrl, elasticsearchUrl, token }: Place): Promise<void> {
  await createPlan(apiUrl, token);
  const readMapping = async () => (await fetch(`${elasticsearchUrl}/planbase-plans/_mapping`)).text();
  while ((await readMapping()).includes('isFilling')) await Bun.sleep(200);
}
