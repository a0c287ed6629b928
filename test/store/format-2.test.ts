/** The conversion of format 2, which had a key for every large body. test/upgrade/ opens recorded stores. */
import { describe, expect, test } from 'bun:test';
import { beginRestore } from '../../src/store/backup.ts';
import { trim } from '../../src/store/indexing/changes.ts';
import { readPipeline } from '../../src/store/indexing/pipeline.ts';
import { upgradeStore } from '../../src/store/upgrade.ts';
import { pendingRevisions, readStream, rejectRevision } from '../support/store.ts';
import { startStore } from './own-store.ts';

const { store, create, replace, remove, relayAll } = await startStore();
const { redis, names } = store;

const long = (text: string) => JSON.stringify({ text: text.repeat(3_000) });
const readBodies = async () => (await readStream(store)).map(({ body }) => body);
const readMarks = () => redis.hmget(names.state, 'format', 'historyQueues', 'formerQueues');
const converted = ['4', '1', null];

describe.each([
  ['with its number', () => redis.hset(names.state, 'format', 2)],
  ['without its number', () => redis.hdel(names.state, 'format')],
])('a store of format 2 %s', (_, setFormat) => {
  const written = [long('a'), long('b'), long('c')];

  /** Writes those three changes as format 2 has them. */
  async function fill(): Promise<void> {
    await create('p', { body: written[0] });
    await redis.set(names.key(`body:${await replace('p', { body: written[1] })}`), written[1]);
    await redis.set(names.key(`body:${await create('q', { body: written[2] })}`), written[2]);
    await setFormat();
  }

  test('is converted by several processes at once, and keeps the body of every change', async () => {
    await fill();
    expect(await Promise.all([1, 2, 3].map(() => upgradeStore(store)))).toEqual([4, 4, 4]);
    expect(await readMarks()).toEqual(converted);
    await replace('p', { body: long('d') });
    await replace('p', { body: long('e') });
    await remove('q');
    expect(await readBodies()).toEqual([...written, long('d'), long('e'), undefined]);
  });

  test('is not marked again once a relay has removed the mark', async () => {
    await fill();
    await upgradeStore(store);
    await redis.hdel(names.state, 'historyQueues');
    await upgradeStore(store);
    expect(await readMarks()).toEqual(['4', null, null]);
  });

  test('stores the body of a write once, after its conversion', async () => {
    await fill();
    await upgradeStore(store);
    const revision = await create('r', { body: long('d') });
    expect(await readMarks()).toEqual(converted);
    expect(await redis.exists(names.key(`body:${revision}`))).toBe(0);
    expect(await readBodies()).toEqual([...written, long('d')]);
  });

  test('is converted even if Redis has no memory left', async () => {
    await fill();
    await redis.config('SET', 'maxmemory', '1');
    expect(await upgradeStore(store).finally(() => redis.config('SET', 'maxmemory', '0'))).toBe(4);
  });

  test('stays as it is for a read, and for a restore that is refused', async () => {
    await fill();
    const before = await redis.hgetall(names.state);
    expect(await readBodies()).toEqual(written);
    expect((await readPipeline(store)).history.failed).toBe(0);
    expect(await beginRestore(store, '2027-01-01', { id: 'other', born: '1', position: 0 })).toBe('data');
    expect(await redis.hgetall(names.state)).toEqual(before);
  });

  test('loses its spare bodies when the stream is trimmed', async () => {
    await fill();
    await upgradeStore(store);
    await create('last');
    await relayAll();
    await redis.del(names.key('pending:history'));
    expect(await trim(store, 0)).toBe(3);
    expect(await redis.keys(names.key('body:*'))).toEqual([]);
    expect(await redis.hget(names.key('plan:q'), 'body')).toBe(written[2]);
  });

  test('gets another attempt for a revision whose retry may wait in a queue', async () => {
    const revision = await create('p');
    await rejectRevision(store, revision);
    expect(await pendingRevisions(store)).toEqual([]);
    await setFormat();
    await upgradeStore(store);
    expect(await pendingRevisions(store)).toEqual([revision]);
  });
});

test('a new store has no marks', async () => {
  await upgradeStore(store);
  await create('p');
  await upgradeStore(store);
  expect(await readMarks()).toEqual(['4', null, null]);
});
