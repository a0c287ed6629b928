import { expect, mock, test } from 'bun:test';
import { errors } from '@elastic/elasticsearch';
import { sendCached } from './request-cache.ts';

const complete = { _shards: {} };
const failShard = async (type) => ({ _shards: { failures: [{ reason: { type } }] } });
const failSearch = async (type) => {
  throw new errors.ResponseError({ statusCode: 400, body: { error: { root_cause: [{ type }] } } });
};

test.each([
  ['one shard', failShard],
  ['all shards', failSearch],
])("a search that shares another one's cancellation on %s is repeated without the cache", async (_, fail) => {
  const send = async ({ request_cache }) => (request_cache ? fail('task_cancelled_exception') : complete);
  expect(await sendCached({}, send)).toBe(complete);
});

test('a search that fails for another reason is not repeated', async () => {
  const send = mock(() => failSearch('circuit_breaking_exception'));
  await expect(sendCached({}, send)).rejects.toBeInstanceOf(errors.ResponseError);
  expect(send).toHaveBeenCalledTimes(1);
});
