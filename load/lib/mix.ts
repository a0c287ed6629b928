import exec from 'k6/execution';
import { createPlan, deletePlan, patchCopay, readPlan, readUnchanged, searchPlans } from './api.ts';
import { findByCopay, findChildren } from './joins.ts';
import { type Base, createBase } from './lifecycle.ts';
import { makePlan, planId, randomBelow } from './plans.ts';

/** The number of the first plan that the load writes. */
const firstWritten = 1_000_000;

export const setup = () => createBase(1_000);

/**
 * Kinds of iterations, with their shares in thousandths. The requests are then 70% reads, 10% conditional reads, 10%
 * searches, and 10% writes, because an iteration that writes sends three requests.
 */
export const kinds: readonly (readonly [name: string, share: number, iterate: (base: Base) => void])[] = [
  ['read', 750, (base) => readPlan(pickPlan(base).id)],
  ['conditional read', 107, readKnown],
  ['list', 53, () => searchPlans(`planType=inNetwork&copayMax=${randomBelow(50)}&limit=10`)],
  ['plans by child', 27, findByCopay],
  ['children by plan', 27, findChildren],
  ['write', 36, writeOne],
];

/** Reads, searches, or writes a plan, at random. */
export function mixedIteration(base: Base): void {
  let chance = randomBelow(1_000);
  for (const [, share, iterate] of kinds) {
    chance -= share;
    if (chance >= 0) continue;
    iterate(base);
    return;
  }
}

function pickPlan({ plans }: Base) {
  const plan = plans[randomBelow(plans.length)];
  if (plan === undefined) throw new Error('There are no plans to read.');
  return plan;
}

function readKnown(base: Base): void {
  const { id, etag } = pickPlan(base);
  readUnchanged(id, etag);
}

/** Creates and patches a plan. Then deletes every third plan, and patches the others again. */
function writeOne({ run }: Base): void {
  const number = firstWritten + exec.scenario.iterationInTest;
  const id = planId(run, number);
  const created = createPlan(makePlan(run, number));
  const changed = created && patchCopay(id, created, 60);
  if (!changed) return;
  if (number % 3 === 0) deletePlan(id, changed);
  else patchCopay(id, changed, 70);
}
