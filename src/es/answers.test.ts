import { afterAll, expect, test } from 'bun:test';
import { BulkOverloadError, bulk, encodeSteps, sendBulk } from './bulk.ts';
import { openSearch } from './client.ts';
import { findSuggestions } from './lists/suggestions.ts';
import { readHits } from './pages.ts';
import { findDocuments, refresh } from './refresh.ts';
import { PointInTimeGoneError, searchDocuments } from './search-documents.ts';
import { readStored, scan } from './stored-documents.ts';

/* Answers that only a cluster in trouble gives. */

let answer = { status: 200, body: {} };
const server = Bun.serve({
  hostname: '127.0.0.1',
  port: 0,
  fetch: () =>
    Response.json(answer.body, { status: answer.status, headers: { 'x-elastic-product': 'Elasticsearch' } }),
});
const search = openSearch([server.url.href], 60_000);
afterAll(async () => {
  await search.close();
  await server.stop(true);
});

const { signal } = new AbortController();
const found = { took: 1, timed_out: false, hits: { hits: [] }, _shards: { total: 2, successful: 2 } };
const failedShard = (type: string) => ({
  _shards: { total: 2, successful: 1, failures: [{ shard: 1, reason: { type } }] },
});
const request = {
  query: { match_all: {} },
  size: 1,
  sort: [],
  trackTotalHits: false,
  timeoutMs: 50,
  terminateAfter: 7,
};

test.each<[string, object]>([
  ['the search timed out after 50 ms', { timed_out: true }],
  ['the search stopped after 7 documents on a shard', { terminated_early: true }],
  ['1 of 2 shards did not respond', { _shards: { total: 2, successful: 1 } }],
  ['shard 1: broken', failedShard('broken')],
])('a search says why it is partial: %s', async (reason, trouble) => {
  answer = { status: 200, body: { ...found, ...trouble } };
  expect((await searchDocuments(search, request, undefined, signal)).reasons).toEqual([reason]);
});

test('a paged search fails if a shard has lost its point in time', async () => {
  answer = { status: 200, body: { ...found, ...failedShard('search_context_missing_exception') } };
  const page = { pointInTime: 'id', expiresAtMs: 0 };
  await expect(searchDocuments(search, request, page, signal)).rejects.toThrow(PointInTimeGoneError);
});

test('a list is never partial', async () => {
  answer = { status: 200, body: { ...found, timed_out: true } };
  const reading = readHits(search, { limit: 1, timeoutMs: 50, signal }, { index: 'any' });
  await expect(reading).rejects.toMatchObject({ code: 'unavailable' });
});

test('suggestions never leave out a shard', async () => {
  answer = { status: 200, body: { ...found, ...failedShard('no_shard_available_action_exception') } };
  const finding = findSuggestions(search, 'x', 'a', { size: 1, timeoutMs: 50, signal });
  await expect(finding).rejects.toMatchObject({ code: 'unavailable' });
});

test('a pattern that Lucene gives up on is the mistake of the client', async () => {
  const error = {
    type: 'query_shard_exception',
    caused_by: { type: 'too_complex_to_determinize_exception' },
  };
  answer = { status: 400, body: { error } };
  await expect(searchDocuments(search, request, undefined, signal)).rejects.toMatchObject({
    code: 'malformed-parameter',
  });
});

const oneOfThreeFailed = { _shards: { total: 3, successful: 2, failed: 1 } };

test('a refresh fails if one shard of three has failed', async () => {
  answer = { status: 200, body: oneOfThreeFailed };
  await expect(refresh(search, 'any')).rejects.toThrow('failed on a shard');
});

test.each([
  ['one shard of three has failed', oneOfThreeFailed],
  ['its search has timed out', { timed_out: true }],
])("a repair does not take some of a plan's documents for all if %s", async (_, trouble) => {
  answer = { status: 200, body: { ...found, ...trouble } };
  await expect(findDocuments(search, 'any', ['plan'])).rejects.toThrow('failed on a shard');
});

test.each([
  ['one shard of three has failed', oneOfThreeFailed],
  ['a page has timed out', { timed_out: true }],
])('a scan for a backup or an audit fails after its first page if %s', async (_, trouble) => {
  answer = { status: 200, body: { ...found, hits: { hits: [{ _id: 'a' }], total: { value: 2 } } } };
  const pages = scan(search, 'any', { match_all: {} }, []);
  await pages.next();
  answer = { status: 200, body: { ...found, ...trouble } };
  await expect(pages.next()).rejects.toMatchObject({ code: 'unavailable' });
});

test('a scan fails at its end if a page was skipped', async () => {
  answer = { status: 200, body: { ...found, hits: { hits: [{ _id: 'a' }], total: { value: 2 } } } };
  const pages = scan(search, 'any', { match_all: {} }, []);
  await pages.next();
  answer = { status: 200, body: { ...found, hits: { hits: [], total: { value: 2 } } } };
  await expect(pages.next()).rejects.toMatchObject({
    code: 'unavailable',
    detail: expect.stringContaining('1 of 2 documents'),
  });
});

test('one document of three that cannot be read is not taken for a missing one', async () => {
  answer = {
    status: 200,
    body: { docs: [{ found: true }, { error: { reason: 'no shard' } }, { found: true }] },
  };
  const places = ['a', 'b', 'c'].map((id) => ({ id, routing: id }));
  await expect(readStored(search, 'any', places)).rejects.toMatchObject({ code: 'unavailable' });
});

const item = (index: object) => ({ items: [{ index }] });

test.each<[string, number, object, boolean]>([
  ['too many requests', 429, {}, true],
  ['too large a request', 413, {}, true],
  ['a full queue', 200, item({ status: 429, error: { type: 'es_rejected_execution_exception' } }), true],
  ['a failed copy of a shard', 200, item({ status: 201, _shards: { failed: 1 } }), false],
  ['a missing index', 200, item({ status: 404, error: { type: 'index_not_found_exception' } }), false],
  [
    'an error of the server',
    200,
    item({ status: 500, error: { type: 'illegal_argument_exception' } }),
    false,
  ],
  ['too few items', 200, { items: [] }, false],
])('a document must be sent again after %s', async (_, status, body, isOverload) => {
  answer = { status, body };
  const steps = encodeSteps([
    { action: 'index', index: 'any', id: 'a', routing: 'a', version: '1', source: '{}' },
  ]);
  const [step] = await sendBulk({ search }, [steps]);
  if (step?.result !== 'unfinished') throw new Error(`the step is ${step?.result}`);
  expect(step.error instanceof BulkOverloadError).toBe(isOverload);
});

test('each document of a bulk has its own result, and one that is unfinished fails the whole', async () => {
  const items = [
    { status: 201, forced_refresh: true },
    { status: 400, error: { type: 'document_parsing_exception', reason: 'no good' } },
    { status: 503, error: { type: 'unavailable_shards_exception', reason: 'not now' } },
    { status: 409, error: { reason: 'version conflict, current version [7] is higher' } },
    { status: 200 },
  ];
  answer = { status: 200, body: { items: items.map((index) => ({ index })) } };
  const steps = items.map((_, at) => {
    return { action: 'index', index: 'any', id: `${at}`, routing: 'a', version: '1', source: '{}' } as const;
  });
  expect(await sendBulk({ search }, [encodeSteps(steps.slice(0, 2)), encodeSteps(steps.slice(2))])).toEqual([
    { result: 'done', isVisible: true },
    { result: 'rejected', reason: expect.stringContaining('no good') },
    { result: 'unfinished', error: expect.any(Error) },
    { result: 'conflict', version: 7 },
    { result: 'done', isVisible: false },
  ]);
  await expect(bulk({ search }, steps)).rejects.toThrow('not now');
});
