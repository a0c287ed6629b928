import { expect, test } from 'bun:test';
import { keepWriting, startPlanbase, waitMs } from '../support/own-planbase.ts';
import { walk } from '../support/pages.ts';
import { until } from '../support/planbase.ts';
import type { Plan } from '../support/plans.ts';
import { expectFinished, readRebuild, startRebuild, untilOnly } from './rebuilds.ts';

const planbase = await startPlanbase();
const { request } = planbase;

test('a rebuild survives the death of its consumer during writes, without affecting lists', async () => {
  const known = await planbase.createNew(30);
  await planbase.untilAtRest();
  const ids = known.map(({ objectId }) => objectId).sort();
  // Other plans are created and deleted between its pages.
  const list = async () => {
    const listed = await walk<Plan>('/v1/plans?limit=20', {}, planbase.roles.api.url);
    const found = listed.map(({ objectId }) => objectId);
    expect(new Set(found).size).toBe(found.length);
    expect(found.filter((id) => ids.includes(id))).toEqual(ids);
  };

  const writing = keepWriting(planbase);
  let isOver = false;
  const searching = (async () => {
    while (!isOver) await list();
  })();
  // `await` reports a failure.
  searching.catch(() => {});

  const consumer = planbase.roles['search-consumer'];
  // Until it continues, the rebuild cannot begin. Only one is allowed at a time.
  consumer.signal('SIGSTOP');
  const rebuild = await startRebuild(planbase);
  const { rebuildId } = rebuild;
  expect(rebuild.state).toBe('wanted');
  const second = await request('POST', '/v1/index-rebuilds');
  expect([second.status, second.headers.get('location')]).toEqual([409, `/v1/index-rebuilds/${rebuildId}`]);
  expect(await second.json()).toMatchObject({ type: 'urn:planbase:problem:rebuild-running' });
  expect(await planbase.pipeline()).toMatchObject({ rebuild: { rebuildId, state: 'wanted', rejected: 0 } });
  expect((await request('GET', '/v1/index-rebuilds/1')).status).toBe(404);
  consumer.signal('SIGCONT');
  await until(
    'the new index is filled',
    waitMs,
    async () => (await readRebuild(planbase, rebuild)).state !== 'wanted',
  );
  consumer.signal('SIGKILL');
  await consumer.exited;
  await planbase.replace('search-consumer');
  const time = expect.any(String);
  expect(await expectFinished(planbase, rebuild)).toMatchObject({ beganAt: time, endedAt: time });
  isOver = true;
  await searching;
  expect(await planbase.index()).toBe(rebuild.generation);
  await untilOnly(planbase, rebuild.generation);
  await planbase.expectConsistent(await writing.stop());
  expect(await planbase.deadLetters()).toEqual([]);
});
