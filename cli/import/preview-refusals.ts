import { type Decision, isWritten } from '../../files/plans/decision.ts';
import type { Step } from '../../files/plans/steps.ts';
import { heldReason } from '../../files/plans/whole-plan.ts';
import { explain } from './failures.ts';
import { toText } from './plan-text.ts';
import { explainMistakes, readPlanLine } from './read-plan-line.ts';
import type { TableWriter } from './table-writer.ts';

/** Passes the steps of a dry run on, without the writes that the API would refuse. */
export async function* previewRefusals(
  steps: AsyncIterable<Step>,
  writer: TableWriter,
): AsyncGenerator<Step> {
  for await (const step of steps)
    yield step.kind === 'decision' ? { ...step, decision: await tryOut(step.decision, writer) } : step;
}

async function tryOut(decision: Decision, writer: TableWriter): Promise<Decision> {
  const { plan, ...others } = decision;
  if (plan === undefined || !isWritten(decision)) return decision;
  const answer = await writer.write(decision, {});
  // `/v1/imports` has no dry run, so a plan that would not go into a transaction is validated locally.
  const problem = answer
    ? answer.problem && explain(answer.problem)
    : ((await readPlanLine(Buffer.from(toText(plan)))).problem ?? explainMistakes(plan, decision.former));
  if (problem === undefined) return decision;
  const text = problem.replace(/\.$/, '');
  return { ...others, kind: text === heldReason ? 'kept' : 'invalid', notes: [{ text }] };
}
