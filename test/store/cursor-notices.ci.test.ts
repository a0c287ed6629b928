import { expect, jest, test } from 'bun:test';
import { openBlocking } from '../../src/store/connection.ts';
import { publishFinishedCursor, watchFinishedCursors } from '../../src/store/cursor-notices.ts';
import { until } from '../support/planbase.ts';
import { startStore } from './own-store.ts';

const { redis, store } = await startStore();

test('notices arrive once a refused channel is allowed, without a new connection', async () => {
  await store.redis.call('ACL', 'SETUSER', 'default', 'resetchannels');
  const [warn, listener] = [jest.fn(), jest.fn()];
  const receiving = openBlocking(redis.url, store.logger);
  using _ = {
    [Symbol.dispose]: watchFinishedCursors({ names: store.names, logger: { warn } }, receiving, listener),
  };
  await until('the refusal is logged', 60_000, async () => warn.mock.calls.length > 0);
  await store.redis.call('ACL', 'SETUSER', 'default', 'allchannels');
  await until('a notice arrives', 60_000, async () => {
    publishFinishedCursor(store, 'slot');
    return listener.mock.calls.length > 0;
  });
  expect(listener).toHaveBeenCalledWith('slot');
  expect(warn).toHaveBeenCalledTimes(1);
});
