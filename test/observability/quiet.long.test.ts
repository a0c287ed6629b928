import { expect, test } from 'bun:test';
import { atEnd } from '../support/at-end.ts';
import { newPlan, waitMs } from '../support/own-planbase.ts';
import { untilAtRest } from '../support/pipeline.ts';
import { call } from '../support/planbase.ts';
import { openStack } from '../support/stack.ts';

/** A minute of steady writes, and of silences that are longer than the timeouts of connections. */
const pausesS = [...Array<number>(20).fill(1), 4, 5, 6, 25];

test('a quiet minute with a few writes logs no warning in any process', async () => {
  // The default intervals, because short ones would hide a wait that is longer than a timeout.
  const stack = await openStack({ LEASE_MS: '' });
  atEnd(stack.stop);
  const roles = await Promise.all([
    stack.start('api'),
    stack.start('relay'),
    stack.start('search-consumer'),
    stack.start('history-consumer'),
  ]);
  const [{ url: base }] = roles;
  const linesAtStart = roles.map((role) => role.log().length);

  for (const pauseS of pausesS) {
    expect((await call('POST', '/v1/plans', { base, body: newPlan() })).status).toBe(201);
    await Bun.sleep(pauseS * 1_000);
  }
  await untilAtRest(waitMs, base);

  const lines = roles.flatMap((role, i) => role.log().slice(linesAtStart[i]));
  expect(lines.filter(({ level }) => level !== 'info')).toEqual([]);
});
