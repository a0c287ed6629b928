import { expect, test } from 'bun:test';
import { toCollectorVariables } from '../../src/config/collector.ts';
import { canonical } from '../../src/lib/json/canonical.ts';
import { readLines, startImport } from '../support/imports.ts';
import { token, until } from '../support/planbase.ts';
import { planNumber } from '../support/plans.ts';
import { startRedis } from '../support/redis.ts';
import { startApi } from '../support/role.ts';

const few = 1_000;
/** With this number of plans, the cache is full. */
const warm = 30_000;
const many = process.env['PLANBASE_TEST_EVERYTHING'] === '1' ? 100_000 : 50_000;
/** Includes the cache, and the code that is compiled meanwhile. */
const maxGrowthMiB = 100;
/** Once the cache is full. The text of the further plans has about four times as much. */
const maxHeapGrowthMiB = 5;
/** An export without marks lists the IDs first. A plan's text has ten times as much. */
const maxListMiB = (many * 100) / 2 ** 20;

// A separate Redis, so that 800 000 documents are not indexed.
const redis = await startRedis();
const api = await startApi({
  REDIS_URL: redis.url,
  BUN_OPTIONS: '--preload=./test/bulk-load/log-memory.ts',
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

/**
 * Returns the memory that the API keeps after a collection. Its peak would also count garbage, of which there is more on
 * a busy machine, where the collector falls behind.
 */
async function measure() {
  const listLogged = () => api.log().filter(({ msg }) => msg === 'memory');
  const before = listLogged().length;
  api.signal('SIGUSR2');
  await until('the API has logged its memory', 60_000, async () => listLogged().length > before);
  const { heapMiB, residentMiB } = listLogged()[before];
  return { heapMiB, residentMiB };
}

/** Imports these plans, and measures after the last one, while the request is still open. Throws unless all are created. */
async function load(from: number, to: number, digest: Digest) {
  const measured = Promise.withResolvers();
  async function* body() {
    yield* plans(from, to, digest);
    await measured.promise;
  }
  let answered = 0;
  for await (const line of readLines(await startImport(`${api.url}/v1/imports`, bearer, body()))) {
    answered += 1;
    if (!line.startsWith(`{"line":${answered},`) || !line.endsWith('"outcome":"created"}')) {
      throw new Error(`line ${answered} returned ${line}`);
    }
    if (answered === to - from) measured.resolve(measure());
  }
  expect(answered).toBe(to - from);
  return measured.promise;
}

/** Exports all plans, and measures after the first one and after three quarters. */
async function exportAll(digest: Digest) {
  const response = await fetch(`${api.url}/v1/exports`, { headers: { authorization: `Bearer ${bearer}` } });
  const measured = [];
  for await (const line of readLines(response)) {
    digest.add(line);
    if (digest.count === 1 || digest.count === many * 0.75) measured.push(await measure());
  }
  return measured;
}

test(`imports and exports ${many} plans with little memory`, async () => {
  const all = new Digest();
  const found = new Digest();

  const fresh = await load(0, few, all);
  const warmed = await load(few, warm, all);
  const afterward = await measure();
  const imported = await load(warm, many, all);
  const [exportBegun, exportAdvanced] = await exportAll(found);
  console.table({ fresh, warmed, afterward, imported, exportBegun, exportAdvanced });

  expect(all.count).toBe(many);
  expect(found).toEqual(all);
  for (const { heapMiB } of [warmed, imported])
    expect(heapMiB - afterward.heapMiB).toBeLessThan(maxHeapGrowthMiB);
  for (const { heapMiB } of [exportBegun, exportAdvanced])
    expect(heapMiB - afterward.heapMiB).toBeLessThan(maxHeapGrowthMiB + maxListMiB);
  for (const { residentMiB } of [warmed, imported, exportBegun, exportAdvanced])
    expect(residentMiB - fresh.residentMiB).toBeLessThan(maxGrowthMiB);
});
