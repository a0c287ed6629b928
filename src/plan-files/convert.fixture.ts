import { expect } from 'bun:test';
import type { Plan } from '../plan/types.ts';
import { checkPlan } from '../routes/generated/validators.js';
import { openPlanFiles } from './open-plan-files.ts';
import { describe } from './sheets/unreadable.ts';

/** Converts files. Returns valid plans, and what an import says about the files. */
export async function convertFiles(files: Readonly<Record<string, string | Uint8Array>>, needsPlan = false) {
  const said: string[] = [];
  const say = (text: string) => said.push(text);
  const plans: Plan[] = [];
  const named = Object.entries(files).map(([name, content]) => new File([content as BlobPart], name));
  const readPlans = await openPlanFiles(named, needsPlan);
  for await (const stated of readPlans?.('example.com', (cell) => say(describe(cell)), say) ?? []) {
    const { plan, cells } = stated.convert();
    for (const cell of cells) say(describe(cell));
    if (plan !== undefined) plans.push(plan);
  }
  for (const plan of plans) expect(checkPlan(plan)).toEqual([]);
  return { plans, said };
}
