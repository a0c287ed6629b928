/** What the API has refused in a plan's JSON, and what is left of that after further edits. */
import { ProblemError } from '../../../problem.ts';
import { type Fault, readText } from './text.ts';

const inPlan = /^\/writes\/0\/plan(?=\/|$)/;

/** Returns the faults that a refused transaction has within its plan. */
export function listFaults(error: unknown): Fault[] {
  if (!(error instanceof ProblemError)) return [];
  return (error.problem.errors ?? []).flatMap(({ pointer = '', detail }) =>
    inPlan.test(pointer) ? { pointer: pointer.replace(inPlan, ''), detail } : [],
  );
}

/** Returns the faults whose values are still those that were refused. Only the next save can judge the new ones. */
export function keepUncorrected(faults: readonly Fault[], refusedText: string, text: string): Fault[] {
  const [refused, edited] = [readText(refusedText).plan, readText(text).plan];
  return faults.filter(({ pointer }) => describeValue(refused, pointer) === describeValue(edited, pointer));
}

/** Tells a missing property from a missing parent, because removing an incomplete object corrects it, too. */
function describeValue(plan: unknown, pointer: string): string {
  let value = plan;
  for (const step of pointer.split('/').slice(1)) {
    if (typeof value !== 'object' || value === null) return 'no parent';
    value = Reflect.get(value, step.replaceAll('~1', '/').replaceAll('~0', '~'));
  }
  return JSON.stringify(value) ?? 'missing';
}
