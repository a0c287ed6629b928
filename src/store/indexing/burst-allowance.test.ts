import { expect, test } from 'bun:test';
import { BurstAllowance } from './burst-allowance.ts';

/** Takes one sample a minute: `f` for fast writes, `s` for slow ones. Returns `w` where backlogs wait. */
function follow(minutes: string): string {
  const allowance = new BurstAllowance();
  return [...minutes].map((minute) => (allowance.allows(minute === 'f', 60_000) ? 'w' : '-')).join('');
}

test('backlogs wait for at most half of a burst that never ends', () => {
  expect(follow('ffffffffffff')).toBe('w--ww--ww--w');
});

test('short bursts with pauses never use up the allowance', () => {
  expect(follow('fsfsfsfs')).toBe('w-w-w-w-');
});
