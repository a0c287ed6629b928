/**
 * When a search consumer answers a message. Claims would index a plan even if its message was acknowledged too early,
 * so these tests run without them, and check the plan's state at the moment of the answer.
 */
import { expect, spyOn, test } from 'bun:test';
import { Mappings } from '../../src/es/mappings.ts';
import {
  changeAnswers,
  failRequests,
  failSteps,
  respond,
  stepFailures,
} from '../support/elasticsearch-proxy.ts';
import { openConsumer } from '../support/own-consumer.ts';
import { planNamed, startEngines } from '../support/own-engines.ts';
import { readDocuments } from '../support/planbase.ts';
import { listIds, unique } from '../support/plans.ts';

const engines = await startEngines();
const { names, during, putAll } = engines;
const { deliver, index, readState } = await openConsumer(engines);

const done = 'acknowledged when searchable';

/** Writes three plans. `isChild` chooses one document in the middle of the second. */
async function writeThree() {
  const ids = [unique(), unique(), unique()];
  const plans = ids.map((id) => planNamed(id));
  await putAll(plans);
  const isChild = ({ id }) => id === plans[1].linkedPlanServices[0].objectId;
  const expectFound = async () => {
    for (const plan of plans) expect(await readDocuments(plan.objectId, names.plans)).toEqual(listIds(plan));
  };
  return { ids, isChild, expectFound };
}

test.each([
  ['one batch', {}],
  ['several batches', { batchPlans: 2 }],
  ['batches that are too small for them', { batchBytes: 1 }],
])('messages are acknowledged only when searches find their plans, in %s', async (_, limits) => {
  const { ids, expectFound } = await writeThree();
  expect(await deliver(ids, limits).untilAnswered()).toEqual([done, done, done]);
  await expectFound();
});

test.each(['missingShard', 'fullQueue'])(
  'only the plan of which one document fails with a %s is held, until it is written',
  async (failure) => {
    const { ids, isChild, expectFound } = await writeThree();
    const delivered = await during(failSteps(isChild, stepFailures[failure]), async () => {
      const delivered = deliver(ids);
      expect(await delivered.untilAnswered(2)).toEqual([done, 'held', done]);
      expect(await readState(ids[1])).toBe('pending');
      return delivered;
    });
    expect(await delivered.untilAnswered()).toEqual([done, done, done]);
    await expectFound();
  },
);

test('only the plan of which the index rejects one document fails, before its message is passed on', async () => {
  const { ids, isChild } = await writeThree();
  const answers = await during(failSteps(isChild, stepFailures.badContent), () =>
    deliver(ids).untilAnswered(),
  );
  expect(answers).toEqual([done, 'rejected when failed', done]);
});

test('a retry deletes every removed child again, in case the failed request arrives late', async () => {
  const plan = planNamed(unique());
  const emptied = { ...plan, linkedPlanServices: [] };
  const { objectId: child } = plan.linkedPlanServices[0];
  await putAll([plan, emptied]);
  await index(plan.objectId);
  await engines.put({ ...emptied, planType: 'edited' });
  const sent: string[] = [];
  const failFirst = async (body, _forward, line) =>
    line.endsWith('_bulk') && sent.push(body.toString()) === 1 ? respond(500, {}, true) : undefined;
  await during(failFirst, () => index(plan.objectId));
  expect(sent.at(-1)).toContain(`"_id":"${child}"`);
});

test('a consumer that stops gives back the message whose plan it could not write', async () => {
  const { ids, isChild } = await writeThree();
  await during(failSteps(isChild), async () => {
    const delivered = deliver(ids);
    await delivered.untilAnswered(2);
    await delivered.stop();
    expect(await delivered.untilAnswered()).toEqual([done, 'requeued when pending', done]);
  });
});

test('a plan does not count as searchable while the shard of one of its documents is not refreshed', async () => {
  const { ids } = await writeThree();
  const leaveOneOut = changeAnswers(/_bulk$/, ({ items }) => {
    items[Math.floor(items.length / 2)].index.forced_refresh = false;
  });
  const failRefresh = failRequests(/_refresh$/);
  await during(
    async (...request) => (await leaveOneOut(...request)) ?? failRefresh(...request),
    async () => {
      const delivered = deliver(ids);
      await delivered.untilStalled('not now');
      await delivered.stop();
      expect((await delivered.untilAnswered())[1]).toBe('requeued when pending');
    },
  );
});

test('a plan is written again before its message is acknowledged if the index is missing at the refresh', async () => {
  const id = unique();
  await engines.put(planNamed(id));
  let bulks = 0;
  const skipRefresh = changeAnswers(/_bulk$/, ({ items }) => {
    bulks += 1;
    for (const item of items) item.index.forced_refresh = false;
  });
  const missing = { error: { type: 'index_not_found_exception' } };
  const loseIndexOnce = async (body, forward, line) =>
    line.endsWith('_refresh') && bulks === 1 ? respond(404, missing, true) : skipRefresh(body, forward, line);
  expect(await during(loseIndexOnce, () => deliver([id]).untilAnswered())).toEqual([done]);
  expect(bulks).toBe(2);
});

test('a consumer that was frozen after reading its plans reads them again before it writes', async () => {
  const { ids } = await writeThree();
  const readClock = performance.now.bind(performance);
  const sent: string[] = [];
  let frozenMs = 0;
  using _clock = spyOn(performance, 'now').mockImplementation(() => readClock() + frozenMs);
  // A new consumer asks for the mapping between reading plans and writing them.
  const freezeOnce = async (body, _forward, line) => {
    if (line.endsWith('_bulk')) sent.push(body.toString());
    if (!line.endsWith('_mapping') || frozenMs > 0) return undefined;
    await engines.put(planNamed(ids[1], { linkedPlanServices: [] }));
    frozenMs = 3_600_000;
  };
  await during(freezeOnce, () => deliver(ids, { mappings: new Mappings(engines.search) }).untilAnswered());
  // The index forgets deletes after a while, so a late write could bring a removed child back.
  const { objectId } = planNamed(ids[1]).linkedPlanServices[0];
  const linesOfChild = sent
    .join('')
    .split('\n')
    .filter((line) => line.includes(`"_id":"${objectId}"`));
  expect(linesOfChild).toEqual([expect.stringMatching(/^{"delete"/)]);
});
