import { expect, test } from 'bun:test';
import { newPlan, startPlanbase, waitMs } from '../support/own-planbase.ts';
import { until } from '../support/planbase.ts';
import { largePlan, unique } from '../support/plans.ts';

const planbase = await startPlanbase({ BURST_BYTES_PER_S: '1' });

test('during a burst, small plans become searchable, and large ones when it is over', async () => {
  const { redis, names } = planbase;
  // Consumers watch this counter. Unlike real writes, it costs nothing and needs no indexing.
  const burst = setInterval(() => void redis.store.redis.hincrby(names.state, 'bytes', 100), 50);
  let large = newPlan();
  try {
    // Consumers notice a burst only after they have written a batch or two.
    await until('a small plan passes a large one', waitMs, async () => {
      large = largePlan({ objectId: unique(), services: 30, bytes: 70_000 });
      await planbase.create(large, { prefer: 'wait=3' });
      const small = newPlan();
      await planbase.create(small);
      await planbase.untilState(small, 'searchable');
      return (await planbase.indexing(large.objectId)) === 'pending';
    });
  } finally {
    clearInterval(burst);
  }
  await planbase.untilAtRest();
  expect(await planbase.indexing(large.objectId)).toBe('searchable');
});
