import { expect } from 'bun:test';

/** Returns the processor time of a function, which does not depend on other programs. */
function measureMs(run: () => void): number {
  const before = process.cpuUsage();
  run();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1_000;
}

const body = JSON.stringify(Array.from({ length: 150_000 }, (_, index) => index));
/** The time for a hundred passes over a body of 1 MiB: the slower the machine, the higher the limit. */
const passesMs = measureMs(() => {
  for (let pass = 0; pass < 100; pass += 1) JSON.parse(body);
});

/**
 * Expects that a function takes linear time for a body of 1 MiB. Such a function needs some passes, a quadratic one
 * thousands.
 */
export function expectLinearTime(run: () => void): void {
  expect(measureMs(run)).toBeLessThan(5 * passesMs);
}
