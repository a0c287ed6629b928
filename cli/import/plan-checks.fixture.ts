import { expect, spyOn } from 'bun:test';
import { inVariants, makeVariants } from '../../files/checks/variants.fixture.ts';

export async function listen(run) {
  const lines = [];
  using _error = spyOn(process.stderr, 'write').mockImplementation((line) => lines.push(line.trimEnd()));
  await run();
  return lines;
}

export const withRisingCost = (number) =>
  makeVariants(
    inVariants(['05'], (plan) => Object.assign(plan.benefits[0], { copay: 75 })),
    { number },
  );
export const named = (number) => [
  `Silver ${number} (example.com:11111TX000000${number}:2026):`,
  expect.stringMatching(
    /^ {2}Against the law \(variants 04, 05\): Specialist Visit: \$75 copay in Silver 87, but \$70/,
  ),
];
export const summary = (plans) =>
  `Checks: ${plans} against the law, and 0 plans only unusual. These are warnings.`;
