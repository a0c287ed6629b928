import { expect } from 'bun:test';
import type { makeOrg } from '../search/own-org.ts';
import type { Planbase } from '../support/own-planbase.ts';

/** Stores plans of almost 1 MiB, and returns them in the order of their IDs. */
export async function storeLargePlans(
  planbase: Planbase,
  { plan, object, headers }: Awaited<ReturnType<typeof makeOrg>>,
  length: number,
) {
  const plans = Array.from({ length }, (_, number) =>
    plan(`${100 + number}`, {
      // With one character beyond Latin-1, the whole JSON takes twice its length in memory.
      planName: 'Large — Gold',
      benefits: Array.from({ length: 50 }, (_, at) => ({
        ...object(`${number}:${at}`, 'benefit'),
        name: 'Care',
        covered: true,
        // JSON writes this character in six bytes, so there is little to index.
        notes: '\u0001'.repeat(3_333),
      })),
    }),
  );
  for (const each of plans) expect((await planbase.create(each, headers)).status).toBe(201);
  return plans;
}
