import { expect, test } from 'bun:test';
import { storeFormat } from '../../src/format.ts';
import { claimRevisions, readRevision } from '../../src/store/indexing/history.ts';
import { touch } from '../../src/store/indexing/projection.ts';
import { everyone, startStore } from './own-store.ts';

const { store, create, replace, remove } = await startStore();
const { redis, names } = store;

const long = (text: string) => JSON.stringify({ text: text.repeat(3_000) });

// Earlier versions look for each longer body in a key. In the present format, the newest change of a plan has none.
test.each([
  [2, 5],
  [storeFormat, 3],
])('in format %d, the stream has the body of every change', async (format, keys) => {
  await create('first');
  await redis.hset(names.state, 'format', format);
  await create('p', { body: long('a') });
  const revision = await replace('p', { body: long('b') });
  expect(await touch(store, { plan: 'p', revision }, 0)).toBe(true);
  await replace('p', { body: '{}' });
  await remove('p');
  await create('p', { body: long('c') });
  await create('q', { body: long('d') });

  const { found } = await claimRevisions(store, { revisions: 100, bytes: 1_000_000, claimMs: 60_000 });
  const bodies = ['{}', long('a'), long('b'), long('b'), '{}', undefined, long('c'), long('d')];
  expect(found.map(({ body }) => body)).toEqual(bodies);
  for (const { plan, revision, body } of found)
    expect(await readRevision(store, everyone, plan, `${revision}`)).toEqual(
      expect.objectContaining({ plan, ...(body !== undefined && { body }) }),
    );
  expect(await redis.keys(names.key('body:*'))).toHaveLength(keys);
});

test('the history gets the large body of a plan that is deleted first', async () => {
  await create('p', { body: long('a') });
  await remove('p');
  const { found } = await claimRevisions(store, { revisions: 100, bytes: 1_000_000, claimMs: 60_000 });
  expect(found.map(({ body }) => body)).toEqual([long('a'), undefined]);
});
