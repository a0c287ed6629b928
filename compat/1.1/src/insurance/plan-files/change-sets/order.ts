/** The order in which 1.1.0 undid writes. */

import type { Written } from '../../../../../../src/client/change-sets/history.ts';
import { withoutVariant } from '../../../../../../src/plan/id.ts';

/** Writes that are undone together or not at all: one of each variant of a plan. */
export interface Step {
  /** The `objectId` without a variant. */
  readonly plan: string;
  readonly writes: readonly Written[];
  /** False if it builds on an earlier step, so that a dry run cannot check it. */
  readonly isFirst: boolean;
}

/** Returns the steps, newest first. A variant that was written twice is in two of them. */
export function toSteps(writes: readonly Written[]): Step[] {
  const steps: Step[] = [];
  const latest = new Map<string, Written[]>();
  for (const write of writes.toSorted((a, b) => b.revision - a.revision)) {
    const plan = withoutVariant(write.objectId);
    const open = latest.get(plan);
    if (open?.every(({ objectId }) => objectId !== write.objectId)) open.push(write);
    else {
      const step = { plan, writes: [write], isFirst: open === undefined };
      latest.set(plan, step.writes);
      steps.push(step);
    }
  }
  return steps;
}

/** Returns the leading steps that one transaction can take: at least one, and no plan twice. */
export function findBatch(steps: readonly Step[], maxWrites: number): Step[] {
  const batch: Step[] = [];
  let size = 0;
  for (const step of steps) {
    size += step.writes.length;
    if (batch.length > 0 && (size > maxWrites || batch.some(({ plan }) => plan === step.plan))) break;
    batch.push(step);
  }
  return batch;
}
