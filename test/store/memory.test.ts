import { beforeEach, expect, test } from 'bun:test';
import { ensureGroup, forgetRemoved, takeLease, trim } from '../../src/store/indexing/changes.ts';
import { replaceLive } from '../../src/store/indexing/index-loss.ts';
import { setNotes } from '../../src/store/indexing/notes.ts';
import { noteRound } from '../../src/store/indexing/rebuild.ts';
import { readDeclaration, writeDeclaration } from '../../src/store/markets.ts';
import { memoryWarnings, readMemory } from '../../src/store/memory.ts';
import { readPlan } from '../../src/store/reads.ts';
import { markRevisions, readHistoryEpoch } from '../support/store.ts';
import { until } from '../support/until.ts';
import { everyone, startStore } from './own-store.ts';

const own = await startStore();
const { store, remove, markPlans, relayAll } = own;
beforeEach(async () => {
  await store.redis.config('SET', 'maxmemory', '0');
  store.memory = { usedBytes: 0, limitBytes: 0 };
  await replaceLive(store, {}, []);
});

const body = (filling: number) => JSON.stringify({ filling: 'x'.repeat(filling) });
const create = (plan: string, filling = 1_000) => own.create(plan, { body: body(filling) });
const replace = (plan: string, filling: number) => own.replace(plan, { body: body(filling) });

/** Limits the memory of Redis to its current use divided by `share`. Waits until commits use the new limit. */
async function limitTo(share: number): Promise<void> {
  const { usedBytes } = await readMemory(store);
  await store.redis.config('SET', 'maxmemory', `${Math.floor(usedBytes / share)}`);
  store.memory = await readMemory(store);
}

/** An almost empty Redis frees several percent of its memory at any time, as by shrinking buffers. So this adds some. */
async function nearLimit(): Promise<void> {
  await store.redis.setrange('ballast', 20_000_000, 'x');
  await limitTo(0.95);
}

test('near the memory limit, rejects writes that need more memory', async () => {
  await create('p');
  await create('q');
  expect(memoryWarnings(store.memory)).toEqual([]);
  await nearLimit();
  expect(memoryWarnings(store.memory)).toEqual([expect.stringMatching(/9\d% of maxmemory, so creates/)]);
  const rejection = { code: 'unavailable', detail: expect.stringContaining('almost full'), retryAfterS: 30 };
  await expect(create('r')).rejects.toMatchObject(rejection);
  await expect(replace('p', 1_001)).rejects.toMatchObject(rejection);
  expect(await replace('p', 999)).toBeString();
  expect(await remove('q')).toBeString();
  expect((await readPlan(store, everyone, 'p'))?.body).toBe(body(999));
});

test('near the memory limit, declarations can only shrink', async () => {
  const name = { org: 'o', state: 'TX', planYear: 2026 };
  const zipCodes = [{ zipCode: '77004', counties: ['48201'] }];
  await writeDeclaration(store, name, { zipCodes });
  await nearLimit();
  const growing = writeDeclaration(store, { ...name, planYear: 2027 }, { zipCodes });
  await expect(growing).rejects.toMatchObject({ code: 'unavailable', retryAfterS: 30 });
  await writeDeclaration(store, name, { zipCodes: [] });
  expect(await readDeclaration(store, name)).toEqual({});
});

test('accepts writes again as soon as Redis has room', async () => {
  await nearLimit();
  await expect(create('p')).rejects.toMatchObject({ code: 'unavailable' });
  await store.redis.config('SET', 'maxmemory', '0');
  await Bun.sleep(600);
  await Promise.all([create('p'), create('q')]);
});

test('a process detects a new memory limit', async () => {
  await create('p');
  const { usedBytes } = await readMemory(store);
  await store.redis.config('SET', 'maxmemory', `${Math.floor(usedBytes / 0.95)}`);
  // Creates would use up the remaining room before the next measurement is due.
  await Bun.sleep(600);
  await until('a create is rejected', 20_000, () =>
    create(crypto.randomUUID()).then(
      () => false,
      (error: { detail?: string }) => error.detail?.includes('almost full') === true,
    ),
  );
});

test('at the memory limit, the pipeline continues and frees memory', async () => {
  const revisions: string[] = [];
  for (let n = 0; n < 200; n += 1) revisions.push(await create(`p${n}`, 10_000));
  await ensureGroup(store);
  await limitTo(1.2);
  store.memory = { usedBytes: 0, limitBytes: 0 };
  // Redis itself rejects the write, because this process does not know the limit yet.
  await expect(create('q')).rejects.toMatchObject({ code: 'unavailable' });

  await relayAll();
  const plans = Array.from({ length: 200 }, (_, n) => `p${n}`);
  expect(await markPlans(...plans)).toEqual(plans.map(() => 'done'));
  await markRevisions(store, revisions, await readHistoryEpoch(store));
  await setNotes(store, 'gauges', { search: 1 });
  expect(await takeLease(store, 'sweeper', 'one', 1_000)).toBe(true);
  expect([await noteRound(store, '1'), await noteRound(store, '1')]).toEqual([1, 2]);
  expect(await trim(store, 0)).toBe(199);
  for (const plan of plans) await remove(plan);
  expect(await markPlans(...plans)).toEqual(plans.map(() => 'done'));
  expect(await forgetRemoved(store, 500, 0)).toBe(200);
  // The last measurement may be from before the deletions.
  store.memory = await readMemory(store);
  expect(store.memory.usedBytes).toBeLessThan(store.memory.limitBytes);
  expect(await create('q')).toBeString();
});
