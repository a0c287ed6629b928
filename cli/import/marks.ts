import type { Decision } from '../../insurance/plan-files/decision.ts';
import type { Step } from '../../insurance/plan-files/steps.ts';
import type { Send } from '../../src/client/change-sets/history.ts';
import { newId } from '../../src/client/change-sets/names.ts';

export const withoutMarks = ({ marks: _, ...decision }: Decision): Decision => decision;

/** Passes steps on, but removes their `marks` (labels stored with a revision) if the API is too old for them. */
export async function* fitMarks(steps: AsyncIterable<Step>, send: Send): AsyncGenerator<Step> {
  let areTaken: boolean | undefined;
  for await (const step of steps) {
    const isMarked = step.kind === 'decision' && step.decision.marks !== undefined;
    if (isMarked) areTaken ??= await takesMarks(send);
    yield isMarked && !areTaken ? { ...step, decision: withoutMarks(step.decision) } : step;
  }
}

/** Whether the API supports `marks`. Probes with a dry run, which needs neither the history nor read access. */
async function takesMarks(send: Send): Promise<boolean> {
  const objectId = newId();
  const writes = [{ action: 'delete', objectId, revision: 1, marks: ['clean'] }];
  const response = await send('POST', '/v1/transactions?isDryRun=true', { writes });
  // 1.0.0 has no such route, 1.1.0 refuses the marks, and later versions name the plan that they cannot find.
  return response.status === 404 ? (await response.text()).includes(objectId) : response.status !== 422;
}
