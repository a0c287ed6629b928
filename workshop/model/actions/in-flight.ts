import { at } from '../at.ts';
import { redeliver } from '../plans.ts';
import type { Rules } from '../rules.ts';
import { type Consumer, type InFlight, type State, stages } from '../state.ts';

interface PlanInFlight {
  readonly p: number;
  readonly inFlight: InFlight;
}

function pick(consumer: Consumer, isWanted: (inFlight: InFlight) => boolean): PlanInFlight[] {
  const picked: PlanInFlight[] = [];
  for (let p = 0; p < consumer.inFlight.length; p++) {
    const inFlight = at(consumer.inFlight, p);
    if (isWanted(inFlight)) picked.push({ p, inFlight });
  }
  return picked;
}

/** Returns the plans of a consumer's batch. */
export const listBatch = (consumer: Consumer): PlanInFlight[] =>
  pick(consumer, ({ stage }) => stage !== stages.idle);

/** Returns the plans at a stage, except those that the index rejected or is ahead of, which other steps handle. */
export const partAt = (consumer: Consumer, wanted: number): PlanInFlight[] =>
  pick(consumer, ({ stage, refused, ahead }) => stage === wanted && refused === 0 && ahead === 0);

/** Clears all data of a plan. */
export function empty(inFlight: InFlight, stage: number): void {
  inFlight.stage = stage;
  inFlight.revision = 0;
  inFlight.tree = 0;
  inFlight.leaving.fill(0);
  inFlight.token = 0;
  inFlight.epoch = 0;
  inFlight.horizon = 0;
  inFlight.live = 0;
  inFlight.next = 0;
  inFlight.looked = 0;
  inFlight.ahead = 0;
  for (const found of inFlight.found) found.fill(0);
  inFlight.sent = 0;
  inFlight.bad = 0;
  inFlight.refused = 0;
  inFlight.refusedByNext = 0;
}

/** Ends the processing of a plan, and acknowledges its message, unless that also announces an unfinished plan. */
export function release(consumer: Consumer, p: number): void {
  empty(at(consumer.inFlight, p), stages.idle);
  if (consumer.joint === 0) return;
  consumer.acknowledged |= 1 << p;
  if (consumer.acknowledged === inBatch(consumer)) endJoint(consumer);
}

/** Has a bit for each plan. */
const inBatch = ({ inFlight }: Consumer): number => (1 << inFlight.length) - 1;

/** The joint message was acknowledged or returned. */
function endJoint(consumer: Consumer): void {
  consumer.joint = 0;
  consumer.jointAgain = 0;
  consumer.unread = 0;
  consumer.acknowledged = 0;
}

/** Makes the same process write the plan again, starting with the read. */
export function tryAgain(inFlight: InFlight): void {
  empty(inFlight, stages.again);
}

/**
 * Returns all messages of a consumer that dies to the queue. A joint message returns as a whole, including finished
 * plans.
 */
export function requeue(state: State, consumer: Consumer, rules: Rules): void {
  for (const { p, inFlight } of listBatch(consumer)) {
    if (consumer.joint === 0 || (consumer.acknowledged & (1 << p)) !== 0) redeliver(state, p);
    empty(inFlight, stages.idle);
  }
  if (consumer.joint === 1 && (consumer.acknowledged === 0 || rules.acknowledgedWhole)) {
    for (const p of consumer.inFlight.keys()) redeliver(state, p);
    state.together = 1;
  }
  endJoint(consumer);
}
