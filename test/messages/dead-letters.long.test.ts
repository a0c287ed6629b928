import { expect, test } from 'bun:test';
import { requeue } from '../support/broker.ts';
import { readDocument } from '../support/indices.ts';
import { startPlanbase, waitMs, writePoison } from '../support/own-planbase.ts';
import { until } from '../support/planbase.ts';
import { listIds, type Plan } from '../support/plans.ts';
import { useLetters } from './letters.ts';

// Otherwise, claims of rejected plans would store dead letters before their messages become some.
const planbase = await startPlanbase({ SWEEP_AFTER_MS: '60000' });
const { deadLetters, names, request, roles } = planbase;

const { untilStored, read, sendUnreadable } = useLetters(planbase);

test('redriving an old message restores neither an old version nor a deleted plan', async () => {
  const [changed, deleted] = [await writePoison(planbase), await writePoison(planbase)];
  await untilStored(2);
  const letter = (await deadLetters()).find(({ objectId }) => objectId === changed.objectId);
  const details = await read(letter?.deadLetterId);
  expect(details).toMatchObject({ ...letter, message: { encoding: 'utf-8' } });
  expect(JSON.parse(details.message?.content ?? '')).toMatchObject({ plan: changed.objectId });

  const toPath = ({ objectId }: Plan) => `/v1/plans/${objectId}`;
  const valid = { ...changed, creationDate: '2017-12-12' };
  const put = await request('PUT', toPath(changed), valid, { 'if-match': '*' });
  expect(put.status).toBe(200);
  expect((await request('DELETE', toPath(deleted), undefined, { 'if-match': '*' })).status).toBe(204);
  await planbase.untilAtRest();
  expect(await (await request('POST', '/v1/dead-letter-redrives')).json()).toEqual({ redriving: 2 });
  await untilStored(0);
  await planbase.untilAtRest();
  expect(await readDocument(names.plans, changed.objectId, changed.objectId)).toMatchObject({
    version: Number(put.headers.get('change-token')),
    source: { creationDate: '2017-12-12' },
  });
  expect(await planbase.readDocuments(deleted.objectId)).toEqual([]);
});

test('a message that is never acknowledged becomes one dead letter for each change', async () => {
  await Promise.all([roles['search-consumer'].stop(), roles.relay.stop()]);
  const plans = await planbase.createNew(3);
  // The relay announces changes together that wait together.
  await planbase.replace('relay');
  await planbase.untilAnnounced();
  await requeue('search', 101, planbase.rabbitmqUrl);
  await untilStored(plans.length);
  const letters = await deadLetters();
  expect(letters.map(({ objectId = '' }) => objectId).sort()).toEqual(
    plans.map(({ objectId }) => objectId).sort(),
  );
  for (const letter of letters) {
    expect(letter).toMatchObject({ attempts: 101, reason: expect.stringContaining('101 times') });
  }
  await planbase.replace('search-consumer');
  await request('POST', '/v1/dead-letter-redrives');
  await planbase.expectProjected(plans);
  for (const plan of plans) expect(await planbase.readDocuments(plan.objectId)).toEqual(listIds(plan));
});

test('dead letters wait in the broker while their store is full', async () => {
  await roles.relay.stop();
  await planbase.replace('relay', { DEAD_LETTERS: '2' });
  for (const number of [1, 2, 3]) await sendUnreadable('search', `odd ${number}`);
  const pauses = async () => (await planbase.pipeline()).pauses.filter(({ part }) => part === 'dead-letters');
  await until('the full store is reported', waitMs, async () => (await pauses()).length === 1);
  expect((await pauses())[0]?.reason).toContain('is full');
  const [first, second] = await deadLetters();
  await request('DELETE', `/v1/dead-letters/${first?.deadLetterId}`);
  await until('the last dead letter is stored', waitMs, async () => {
    const [now, last] = await deadLetters();
    return now?.deadLetterId === second?.deadLetterId && last !== undefined;
  });
  await until('the full store is no longer reported', waitMs, async () => (await pauses()).length === 0);
});
