import { expect, test } from 'bun:test';
import { toCollectorVariables } from '../../src/config/collector.ts';
import { canonical } from '../../src/lib/json/canonical.ts';
import { readLines, startImport } from '../support/imports.ts';
import { peakMiB, resetPeak, residentMiB } from '../support/memory.ts';
import { token } from '../support/planbase.ts';
import { planNumber } from '../support/plans.ts';
import { startRedis } from '../support/redis.ts';
import { startApi } from '../support/role.ts';

const few = 1_000;
/** With this number of plans, the cache is full. */
const warm = 30_000;
const many = process.env['PLANBASE_TEST_EVERYTHING'] === '1' ? 100_000 : 50_000;
const maxGrowthMiB = 100;

// A separate Redis, so that 800 000 documents are not indexed.
const redis = await startRedis();
const api = await startApi({
  REDIS_URL: redis.url,
  CACHE_BYTES: '33554432',
  // The same setting as in ./dev up and in production: otherwise the heap depends on the machine's memory.
  ...toCollectorVariables('api'),
});
const bearer = await token();

/** Compares sets of lines by their number and the sum of their hashes, without storing them. */
class Digest {
  count = 0;
  sum = 0n;

  add(line: string): void {
    this.count += 1;
    this.sum += BigInt(Bun.hash(line));
  }
}

/** Makes lines with the plans from `from` to `to`, exclusive, in batches. */
async function* plans(from: number, to: number, digest: Digest): AsyncGenerator<string, void, undefined> {
  const some = 100;
  for (let at = from; at < to; at += some) {
    const lines = Array.from({ length: some }, (_, i) => canonical(planNumber(`bulk-${at + i}`)));
    for (const line of lines) digest.add(line);
    yield `${lines.join('\n')}\n`;
  }
}

/** Imports these plans. Throws unless all are created. */
async function load(from: number, to: number, digest: Digest): Promise<void> {
  const response = await startImport(`${api.url}/v1/imports`, bearer, plans(from, to, digest));
  let answered = 0;
  for await (const line of readLines(response)) {
    answered += 1;
    if (!line.startsWith(`{"line":${answered},`) || !line.endsWith('"outcome":"created"}')) {
      throw new Error(`line ${answered} returned ${line}`);
    }
  }
  expect(answered).toBe(to - from);
}

/** Returns the maximum memory of the API during `work`. */
async function highestMiB(work: Promise<void>): Promise<number> {
  resetPeak(api.pid);
  await work;
  return peakMiB(api.pid);
}

test(`imports and exports ${many} plans with little memory`, async () => {
  const all = new Digest();
  await load(0, few, all);

  const freshMiB = residentMiB(api.pid);
  const warmMiB = await highestMiB(load(few, warm, all));
  const importMiB = await highestMiB(load(warm, many, all));
  const found = new Digest();
  const exportMiB = await highestMiB(
    (async () => {
      const headers = { authorization: `Bearer ${bearer}` };
      const response = await fetch(`${api.url}/v1/exports`, { headers });
      for await (const line of readLines(response)) found.add(line);
    })(),
  );
  console.log(
    `memory of the API: ${freshMiB.toFixed(0)} MiB before; at most ${warmMiB.toFixed(0)} MiB while the first ` +
      `${warm} were imported, ${importMiB.toFixed(0)} MiB while the others were, and ` +
      `${exportMiB.toFixed(0)} MiB while exporting`,
  );

  expect(all.count).toBe(many);
  expect(found).toEqual(all);
  expect(Math.max(warmMiB, importMiB) - freshMiB).toBeLessThan(maxGrowthMiB);
  expect(exportMiB - freshMiB).toBeLessThan(maxGrowthMiB);
});
