import { expect, mock, test } from 'bun:test';
import { errors } from '@elastic/elasticsearch';
import { sendCached } from './request-cache.ts';

const complete = { _shards: {} };
const failShard = async (type) => ({ _shards: { failures: [{ reason: { type } }] } });
const failSearch = async (...types) => {
  throw new errors.ResponseError({
    statusCode: 400,
    body: { error: { root_cause: types.map((type) => ({ type })) } },
  });
};

test.each([
  ['one shard', failShard],
  ['all shards', failSearch],
])("a search that shares another one's cancellation on %s is repeated without the cache", async (_, fail) => {
  const send = async ({ request_cache }) => (request_cache ? fail('task_cancelled_exception') : complete);
  const countFallback = mock();
  expect(await sendCached({ countFallback }, {}, send)).toBe(complete);
  expect(countFallback.mock.calls).toEqual([['no-request-cache']]);
});

test.each([
  ['a circuit breaker', ['circuit_breaking_exception']],
  ['a full queue', ['task_cancelled_exception', 'es_rejected_execution_exception']],
])('a search that fails because of %s is not repeated', async (_, types) => {
  const send = mock(() => failSearch(...types));
  await expect(sendCached({ countFallback() {} }, {}, send)).rejects.toBeInstanceOf(errors.ResponseError);
  expect(send).toHaveBeenCalledTimes(1);
});
