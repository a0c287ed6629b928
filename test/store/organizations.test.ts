import { beforeEach, expect, test } from 'bun:test';
import { readBacklogs, trim } from '../../src/store/indexing/changes.ts';
import { replaceLive } from '../../src/store/indexing/index-loss.ts';
import { requestRepairs } from '../../src/store/indexing/repair.ts';
import { markRevisions, readHistoryEpoch } from '../support/store.ts';
import { callerOf, startStore } from './own-store.ts';

const { store, markPlans, relayAll, ...own } = await startStore();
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
  // A key passes to another organization at once only where `_org` is a label.
  await create('p', 'b.example', { caller: { org: 'b.example', all: true, hasOneIdSpace: true } });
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
