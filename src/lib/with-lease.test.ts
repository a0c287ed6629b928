import { expect, test } from 'bun:test';
import { once } from 'node:events';
import { withLease } from './with-lease.ts';

const { signal } = new AbortController();

test('work does not begin while another process has the lease, which is left alone', async () => {
  const steps: string[] = [];
  const take = async () => {
    steps.push('ask');
    return false;
  };
  const work = async () => void steps.push('work');
  expect(await withLease({ take, leaseMs: 60_000 }, signal, work)).toBe(false);
  expect(steps).toEqual(['ask']);
});

test.each([
  ['another process has the lease', async () => false],
  ['the lease could not be renewed', () => Promise.reject(new Error('unreachable'))],
])('work is told to stop if %s', async (reason, renew) => {
  let calls = 0;
  const take = async () => ++calls === 1 || renew();
  const work = async (held: AbortSignal) => {
    await once(held, 'abort');
    throw held.reason;
  };
  await expect(withLease({ take, leaseMs: 3 }, signal, work)).rejects.toThrow(reason);
});
