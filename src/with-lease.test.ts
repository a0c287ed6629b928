import { expect, test } from 'bun:test';
import { askSeldom, keepLease, releaseLease } from './with-lease.ts';

test('short rounds do not renew the lease each time, but its release is sent at once', async () => {
  const taken: number[] = [];
  const { signal } = new AbortController();
  const lease = askSeldom({
    leaseMs: 60_000,
    async take(ms) {
      taken.push(ms);
      return true;
    },
  });
  for (let round = 0; round < 5; round++) expect(await keepLease(lease, signal, async () => {})).toBe(true);
  await releaseLease(lease);
  expect(taken).toEqual([60_000, 1]);
});
