import { beforeEach, describe, expect, test } from 'bun:test';
import { forgetRemoved, readBacklogs, trim } from '../../src/store/indexing/changes.ts';
import { replaceLive } from '../../src/store/indexing/index-loss.ts';
import { requestRepairs } from '../../src/store/indexing/repair.ts';
import { markRevisions, readHistoryEpoch } from '../support/store.ts';
import { callerOf, startStore } from './own-store.ts';

const { store, send, markPlans, relayAll, ...own } = await startStore();
beforeEach(async () => {
  await replaceLive(store, {}, []);
});

const create = (plan: string, org: string, more = {}) =>
  own.create(plan, { org, caller: callerOf(org), ...more });
const remove = (plan: string, org: string) => own.remove(plan, { caller: callerOf(org) });
const members = (key: string) => store.redis.zrange(`{planbase}:${key}`, '0', '-1', 'WITHSCORES');
const keys = async () => (await store.redis.keys('{planbase}:*')).map((key) => key.slice(11)).toSorted();

test('counts the pending plans of an organization', async () => {
  const backlog = async () => (await readBacklogs(store, ['a.example'])).byOrg.get('a.example');
  await create('p', 'a.example');
  await create('q', 'b.example');
  expect(await backlog()).toBe(1);
  await markPlans('p');
  expect(await backlog()).toBe(0);
  await requestRepairs(store, ['p']);
  expect(await backlog()).toBe(1);
});

test('a plan that changes its organization is pending for both', async () => {
  const created = await create('p', 'a.example');
  await markPlans('p');
  const deleted = await remove('p', 'a.example');
  // The id is reserved for a.example, so only an administrator can give it to another organization.
  await create('p', 'b.example', { caller: { org: 'b.example', all: true } });
  expect(await members('plans:a.example')).toEqual([]);
  expect(await members('pending:org:a.example')).toEqual(['p', deleted]);
  expect(await members('pending:org:b.example')).toEqual(['p', deleted]);
  expect(Number(created)).toBeLessThan(Number(deleted));
  await markPlans('p');
  expect(await members('pending:org:a.example')).toEqual([]);
  expect(await members('pending:org:b.example')).toEqual([]);
  expect(await store.redis.hexists('{planbase}:plan:p', 'formerOrgs')).toBe(0);
});

test('trimming an entry also removes its body and its position in lists', async () => {
  const long = JSON.stringify({ filling: 'x'.repeat(3_000) });
  const revisions = [
    await create('p', 'a.example', { body: long }),
    await create('q', 'b.example', { body: long }),
    await create('short', 'b.example'),
    await remove('p', 'a.example'),
  ];
  expect((await keys()).filter((key) => key.startsWith('body:'))).toEqual([`body:${revisions[0]}`]);
  await relayAll();
  await markRevisions(store, revisions, await readHistoryEpoch(store));
  expect(await trim(store, 0)).toBe(3);
  expect((await keys()).filter((key) => /^(body|changes):/.test(key))).toEqual(['changes:a.example']);
  expect(await members('changes:a.example')).toEqual([revisions[3], revisions[3]].map(String));
  expect((await keys()).filter((key) => key.startsWith('pending:history:'))).toEqual([
    'pending:history:org:a.example',
  ]);
});

describe('an objectId that a commit removed', () => {
  const attempt = (plan: string, org: string, objects = [plan]) =>
    send(plan, { operation: 'create', org, objects, body: '{}', caller: callerOf(org) });

  test('is reserved for its organization', async () => {
    await create('p', 'a.example', { objects: ['p', 'c'] });
    const used = await attempt('q', 'b.example', ['q', 'p', 'c']);
    await remove('p', 'a.example');
    expect(used).toEqual({ outcome: 'object-owned', clashes: [{ objectId: 'p' }, { objectId: 'c' }] });
    expect(await attempt('q', 'b.example', ['q', 'p', 'c'])).toEqual(used);
    expect(await attempt('p', 'b.example')).toEqual({
      outcome: 'object-owned',
      clashes: [{ objectId: 'p' }],
    });
    expect((await attempt('q', 'a.example', ['q', 'p', 'c'])).outcome).toBe('committed');
  });

  test('can be used by others after an hour', async () => {
    await create('p', 'a.example');
    const beforeMs = Date.now();
    await remove('p', 'a.example');
    const [, ends = ''] = await store.redis.zrange('{planbase}:reserved:ends', '0', '-1', 'WITHSCORES');
    expect(Number(ends) / 1_000 - 3_600_000).toBeWithin(beforeMs - 1_000, Date.now() + 1_000);
    await store.redis.hset('{planbase}:reserved', 'p', `${Date.now() * 1_000} a.example`);
    await store.redis.zadd('{planbase}:reserved:ends', Date.now() * 1_000, 'p');
    expect((await attempt('p', 'b.example')).outcome).toBe('committed');
    await forgetRemoved(store, 10, 0);
    expect(await keys()).not.toContain('reserved');
    expect(await keys()).not.toContain('reserved:ends');
  });

  test('is not reserved after 100 000 others in the same hour', async () => {
    await create('p', 'a.example');
    await store.redis.set('{planbase}:reserved:count:a.example', 100_000);
    await remove('p', 'a.example');
    expect((await attempt('p', 'b.example')).outcome).toBe('committed');
  });
});
