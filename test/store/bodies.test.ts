import { expect, test } from 'bun:test';
import { claimRevisions, readRevision } from '../../src/store/indexing/history.ts';
import { touch } from '../../src/store/indexing/projection.ts';
import { everyone, startStore } from './own-store.ts';

const { store, create, replace, remove } = await startStore();
const { redis, names } = store;

const long = (text: string) => JSON.stringify({ text: text.repeat(3_000) });

test("the stream has the body of every change, and a plan's newest change has no key of its own", async () => {
  await create('p', { body: long('a') });
  const revision = await replace('p', { body: long('b') });
  expect(await touch(store, { plan: 'p', revision }, 0)).toBe(true);
  await replace('p', { body: '{}' });
  await remove('p');
  await create('p', { body: long('c') });
  await create('q', { body: long('d') });

  const { found } = await claimRevisions(store, { revisions: 100, bytes: 1_000_000, claimMs: 60_000 });
  const bodies = [long('a'), long('b'), long('b'), '{}', undefined, long('c'), long('d')];
  expect(found.map(({ body }) => body)).toEqual(bodies);
  for (const { plan, revision, body } of found)
    expect(await readRevision(store, everyone, plan, `${revision}`)).toEqual(
      expect.objectContaining({ plan, ...(body !== undefined && { body }) }),
    );
  expect(await redis.keys(names.key('body:*'))).toHaveLength(3);
});

test('the history gets the large body of a plan that is deleted first', async () => {
  await create('p', { body: long('a') });
  await remove('p');
  const { found } = await claimRevisions(store, { revisions: 100, bytes: 1_000_000, claimMs: 60_000 });
  expect(found.map(({ body }) => body)).toEqual([long('a'), undefined]);
});
