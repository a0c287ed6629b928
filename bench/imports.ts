import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Redis } from 'ioredis';
import { table } from '../local/print.ts';
import { planNumber, unique } from '../test/support/plans.ts';
import type { Bench, LonePlace, Place } from './bench.ts';
import { federal } from './federal-market.ts';
import { openRedis, untilProjected } from './plans.ts';

export type Fact = readonly [name: string, value: number, unit: string];

const turns = 10;

export const growthBench: Bench = {
  name: 'growth',
  about: `${turns} imports of ${federal.plans} example plans, which have no benefits, one after the other`,
  usesDevUp: true,
  async run(place) {
    const [folder, redis] = [await makeFolder(place), openRedis(place)];
    const facts: Fact[] = [];
    for (let turn = 0; turn < turns; turn++) {
      const file = join(folder, `plans-${turn}.ndjson`);
      const plans = Array.from({ length: federal.plans }, () => JSON.stringify(planNumber(unique())));
      await Bun.write(file, plans.join('\n'));
      await untilCopied(place);
      const [, [, seconds]] = await measureImport(place, redis, [file]);
      facts.push([`up to ${(turn + 1) * federal.plans} plans, searchable`, seconds, 's']);
    }
    return toTable(facts);
  },
};

export const toTable = (facts: readonly Fact[]): string =>
  table(facts.map(([name, value, unit]) => [name, value.toFixed(0).padStart(7), unit]));

export async function makeFolder({ started }: LonePlace): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'planbase-bench-'));
  started.defer(() => rm(folder, { recursive: true }));
  return folder;
}

/** Returns a function that names the time since now. */
export function startClock(): (name: string) => Fact {
  const beganMs = performance.now();
  return (name) => [name, (performance.now() - beganMs) / 1_000, 's'];
}

/** Runs `./dev import`, and returns what that process has used. */
export async function runImport({ devEnv, started }: Place, files: readonly string[]) {
  const importer = Bun.spawn([join(import.meta.dir, '..', 'dev'), 'import', ...files], {
    env: devEnv,
    stdio: ['ignore', 'inherit', 'inherit'],
  });
  started.defer(async () => importer.kill());
  const exitCode = await importer.exited;
  if (exitCode !== 0) throw new Error(`The import ended with exit code ${exitCode}.`);
  const usage = importer.resourceUsage();
  return { cpuS: Number(usage?.cpuTime.total) / 1e6, peakMiB: (usage?.maxRSS ?? 0) / 1_048_576 };
}

/** Imports files, and waits until searches and the history have the plans. */
export async function measureImport(
  place: Place,
  redis: Redis,
  files: readonly string[],
): Promise<[stored: Fact, searchable: Fact, inHistory: Fact]> {
  const since = startClock();
  await runImport(place, files);
  const stored = since('stored');
  await untilProjected(redis, ['pending']);
  const searchable = since('searchable');
  await untilProjected(redis);
  return [stored, searchable, since('in the history')];
}

/** Waits until the search index, which must have plans, is no longer being filled and has its replica. */
export async function untilCopied({ elasticsearchUrl }: Place): Promise<void> {
  const readMapping = async () => (await fetch(`${elasticsearchUrl}/planbase-plans/_mapping`)).text();
  while ((await readMapping()).includes('isFilling')) await Bun.sleep(500);
}
