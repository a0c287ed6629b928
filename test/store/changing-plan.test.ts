import { beforeEach, expect, test } from 'bun:test';
import { forgetRemoved } from '../../src/store/indexing/changes.ts';
import { replaceLive } from '../../src/store/indexing/index-loss.ts';
import { failPlan, mark } from '../../src/store/indexing/projection.ts';
import { readRebuild } from '../../src/store/indexing/rebuild.ts';
import { requestRepairs } from '../../src/store/indexing/repair.ts';
import { claim } from '../support/store.ts';
import { startStore } from './own-store.ts';

const { store, create, replace, remove, read, indexing, markPlans, startRebuild } = await startStore();
const readScore = (key = 'pending:org:o') => store.redis.zscore(`{planbase}:${key}`, 'p');
const after = ({ revision }) => String(Number(revision) + 1);
const listClaimable = async () => (await claim(store, 10, 60_000)).plans;
const listRejected = async () => (await readRebuild(store)).rejections.map(({ plan }) => plan);
let edits = 0;
const edit = (objects = ['p', 'a', 'b']) =>
  replace('p', { body: `{"edit":${++edits}}`, objects, ifMatch: '*' });

beforeEach(async () => {
  await replaceLive(store, {}, []);
  await create('p', { objects: ['p', 'a', 'b'] });
  await markPlans('p');
  await edit();
});

test('a plan that is edited during every index write gets newer searchable revisions without a repair', async () => {
  for (let round = 0; round < 3; round++) {
    const written = await read('p');
    await edit();
    expect(await mark(store, [written])).toEqual(['kept']);
    expect(await readScore()).toBe(after(written));
    expect(await indexing('p')).toMatchObject({ state: 'pending', searchable: Number(written.revision) });
  }
  expect(await listClaimable()).toEqual([]);
});

test('a plan that loses an object with every edit is repaired, and overlapping index writes make progress', async () => {
  const first = await read('p');
  await edit(['p', 'a']);
  const second = await read('p');
  await edit(['p']);
  for (const written of [first, second]) {
    expect(await mark(store, [written])).toEqual(['repair']);
    expect(await readScore()).toBe(after(written));
  }
  expect(await listClaimable()).toEqual(['p']);
});

test('a repair ends although its plan was edited meanwhile', async () => {
  await requestRepairs(store, ['p']);
  const written = await read('p');
  await edit();
  await mark(store, [written]);
  expect(await readScore()).toBe(after(written));
  expect((await read('p')).token).toBe('');
  expect(await listClaimable()).toEqual([]);
});

test('an index write fails its plan although the repair that it has read has ended', async () => {
  await requestRepairs(store, ['p']);
  const older = await read('p');
  await edit();
  const newer = await read('p');
  await mark(store, [older]);
  expect(await failPlan(store, newer, 'no good')).toBe(true);
  expect(await indexing('p')).toMatchObject({ state: 'failed', reason: 'no good' });
});

test('an index write that began before a repair was requested neither ends it nor counts as progress', async () => {
  const written = await read('p');
  await requestRepairs(store, ['p']);
  await edit();
  await mark(store, [written]);
  expect(await readScore()).toBe('0');
  expect(await listClaimable()).toEqual(['p']);
});

test('an index write that makes progress keeps the repair that an earlier write has caused', async () => {
  const first = await read('p');
  await edit(['p']);
  const second = await read('p');
  await edit(['p']);
  expect(await mark(store, [first, second])).toEqual(['repair', 'kept']);
  expect((await read('p')).token).not.toBe('');
  expect(await listClaimable()).toEqual(['p']);
});

test('an index write that is recorded after a later one causes a repair', async () => {
  const written = await read('p');
  await edit();
  await markPlans('p');
  expect(await mark(store, [written])).toEqual(['repair']);
});

test.each([
  ['ends once the next generation has one of its revisions', undefined, null],
  ['stays if the next generation has rejected it', 'no good', '0'],
])('the backfill of a changing plan %s', async (_, refusedByNext, score) => {
  await startRebuild();
  const held = await claim(store, 10, 60_000);
  expect(held.plans).toEqual(['p']);
  const written = await read('p');
  await edit();
  await mark(store, [{ ...written, claim: held.claim, refusedByNext }]);
  expect(await readScore('backfill')).toBe(score);
});

test('a corrected plan no longer fails the rebuild, although it is edited during every index write', async () => {
  await startRebuild();
  await mark(store, [{ ...(await read('p')), refusedByNext: 'no good' }]);
  await edit();
  const corrected = await read('p');
  await edit();
  expect(await listRejected()).toEqual(['p']);
  expect(await mark(store, [corrected])).toEqual(['kept']);
  expect(await listRejected()).toEqual([]);
});

test.each([
  ['an older revision', () => edit()],
  ['the rejected revision', async () => {}],
])('a late index write of %s does not end a rejection by the next generation', async (_, change) => {
  await startRebuild();
  const late = await read('p');
  await change();
  await mark(store, [{ ...(await read('p')), refusedByNext: 'no good' }]);
  await edit();
  await mark(store, [late]);
  expect(await listRejected()).toEqual(['p']);
});

test('a late index write does not end a newer rejection although the plan has failed since', async () => {
  await startRebuild();
  const held = await claim(store, 10, 60_000);
  const late = await read('p');
  await edit();
  await mark(store, [{ ...(await read('p')), refusedByNext: 'no good' }]);
  await edit();
  // The claim has kept the plan in the backfill, so this leaves it without a searchable revision.
  await failPlan(store, await read('p'), 'no good either');
  expect(await indexing('p')).toMatchObject({ state: 'failed', searchable: 0 });
  await mark(store, [{ ...late, claim: held.claim }]);
  expect(await listRejected()).toEqual(['p']);
});

test('a changing plan does not hold up the organization that had its ID before', async () => {
  await remove('p');
  await create('p', { org: 'other', caller: { org: undefined, all: true, hasOneIdSpace: true } });
  const written = await read('p');
  await replace('p', { org: 'other', body: '{"edit":0}', ifMatch: '*' });
  await mark(store, [written]);
  expect(await readScore()).toBe(after(written));
});

test('a write causes a repair if its plan was deleted, forgotten, and created again meanwhile', async () => {
  const written = await read('p');
  await remove('p');
  await markPlans('p');
  await forgetRemoved(store, 10, 0);
  await create('p');
  expect(await mark(store, [written])).toEqual(['repair']);
});
