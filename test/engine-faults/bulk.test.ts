import { afterAll, beforeAll, expect, test } from 'bun:test';
import {
  BulkOverloadError,
  type BulkStep,
  BulkUnfinishedError,
  bulk,
  encodeSteps,
  sendBulk,
} from '../../src/es/bulk.ts';
import { openSearch } from '../../src/es/client.ts';
import { blockIndex, send as request } from '../support/indices.ts';
import { elasticsearch } from '../support/planbase.ts';

// A bulk with every possible result of an item, on a real cluster.

const search = openSearch([elasticsearch], 10_000);
const [good, other] = ['mix-good', 'mix-other'].map((name) => `${name}-${crypto.randomUUID()}`) as [
  string,
  string,
];
beforeAll(async () => {
  for (const index of [good, other]) {
    await search.indices.create({
      index,
      settings: { index: { hidden: true, number_of_replicas: 1 } },
      mappings: { dynamic: 'strict', properties: { amount: { type: 'long' } } },
    });
  }
});
afterAll(async () => {
  await search.indices.delete({ index: [good, other] });
  await search.close();
});

const put = (index: string, id: string, version: number, source = '{"amount":1}'): BulkStep => ({
  index,
  id,
  routing: id,
  version: String(version),
  source,
  action: 'index',
});
const remove = (index: string, id: string, version: number): BulkStep => ({
  index,
  id,
  routing: id,
  version: String(version),
  action: 'delete',
});
const newer = '{"amount":2}';
const read = async (index: string, id: string) => {
  const { _version, _source } = await search.get<{ amount: number }>({ index, id });
  return { version: Number(_version), amount: _source?.amount };
};
const steps = [
  put(good, 'new', 10),
  put(good, 'older', 10),
  remove(good, 'newer', 10),
  remove(good, 'absent', 10),
  put(good, 'text', 10, '{"amount":"no number"}'),
  put(good, 'strict', 10, '{"surplus":1}'),
  put(other, 'blocked', 10),
];

const send = (items: readonly BulkStep[]) => sendBulk({ search }, [encodeSteps(items)]);
/** Names of results, so that the compiler checks them in tests. */
type Results = Awaited<ReturnType<typeof send>>[number]['result'][];
const readResults = async (items: readonly BulkStep[]) => (await send(items)).map(({ result }) => result);

test('reports the result of each item of a bulk', async () => {
  expect(await readResults([put(good, 'older', 20, newer), put(good, 'newer', 20, newer)])).toEqual([
    'done',
    'done',
  ]);
  const unblock = await blockIndex(other);
  const results = await send(steps);
  expect(results.map(({ result }) => result)).toEqual([
    'done',
    'conflict',
    'conflict',
    'done',
    'rejected',
    'rejected',
    'unfinished',
  ] as Results);
  expect(results[1]).toEqual({ result: 'conflict', version: 20 });
  const [, , , , text, strict, blocked] = results;
  expect(text?.result === 'rejected' && text.reason).toMatch(/^(mapper|document)_parsing_exception/);
  expect(strict?.result === 'rejected' && strict.reason).toStartWith('strict_dynamic_mapping_exception');
  const error = blocked?.result === 'unfinished' ? blocked.error : undefined;
  expect(error).toBeInstanceOf(BulkUnfinishedError);
  expect(error?.message).toContain('cluster_block_exception');
  // Smaller bulks would not help here.
  expect(error).not.toBeInstanceOf(BulkOverloadError);
  // The other items were written.
  expect(await read(good, 'new')).toEqual({ version: 10, amount: 1 });
  await expect(bulk({ search }, steps)).rejects.toThrow('cluster_block_exception');

  await unblock();
  const again = ['done', 'conflict', 'conflict', 'done', 'rejected', 'rejected', 'done'];
  expect(await readResults(steps)).toEqual(again as Results);
  expect(await read(good, 'older')).toEqual({ version: 20, amount: 2 });
  expect(await read(good, 'newer')).toEqual({ version: 20, amount: 2 });
  expect(await read(other, 'blocked')).toEqual({ version: 10, amount: 1 });
  // Repeating the bulk has the same results.
  expect(await readResults(steps)).toEqual(again as Results);
});

test('a bulk that a circuit breaker rejects counts as an overload', async () => {
  const limit = (value: string | null) =>
    request('PUT', '/_cluster/settings', {
      transient: { 'network.breaker.inflight_requests.limit': value },
    });
  const large = put(good, 'large', 10, `{"amount":1${' '.repeat(200_000)}}`);
  await limit('100kb');
  try {
    const failing = bulk({ search }, [large]);
    await expect(failing).rejects.toBeInstanceOf(BulkOverloadError);
    await expect(failing).rejects.toThrow('circuit_breaking_exception');
  } finally {
    await limit(null);
  }
  expect(await readResults([large])).toEqual(['done']);
  expect(await read(good, 'large')).toEqual({ version: 10, amount: 1 });
});
