import { expect } from 'bun:test';
import type { Plan } from '../../src/plan/types.ts';
import { checkPlan } from '../../src/routes/generated/validators.js';
import { describe } from '../sheets/unreadable.ts';
import type { ReadOptions } from './layout.ts';
import { openFiles } from './layouts.ts';
import { mergeStated, type StatedPlan } from './stated-plan.ts';

/** Converts files. Returns valid plans, and what an import says about the files. */
export async function convertFiles(files: Readonly<Record<string, string | Uint8Array>>, needsPlan = false) {
  const { plans, said } = await convertUnchecked(files, needsPlan);
  for (const plan of plans) expect(checkPlan(plan)).toEqual([]);
  return { plans, said };
}

/** Like `convertFiles`, but the plans may be invalid. Also returns the IDs of plans that lack a required value. */
export async function convertUnchecked(
  files: Readonly<Record<string, string | Uint8Array>>,
  needsPlan = false,
) {
  const said: string[] = [];
  const say = (text: string) => said.push(text);
  const plans: Plan[] = [];
  const incomplete: string[] = [];
  const named = Object.entries(files).map(([name, content]) => new File([content as BlobPart], name));
  const opened = await openFiles(named);
  for await (const item of opened?.read({ org: 'example.com', needsPlan }) ?? []) {
    if (item.kind === 'cell') say(describe(item.cell));
    if (item.kind === 'gap' || item.kind === 'note') say(item.text);
    if (item.kind !== 'plan') continue;
    const { plan, cells } = mergeStated(item.plan);
    for (const cell of cells) say(describe(cell));
    if (plan === undefined) incomplete.push(item.plan.id);
    else plans.push(plan);
  }
  return { plans, said, incomplete };
}

/** Returns the plans that files state. */
export async function readStated(
  files: readonly File[],
  stored?: ReadOptions['stored'],
): Promise<StatedPlan[]> {
  const items = await Array.fromAsync(
    (await openFiles(files))?.read({ org: 'example.com', listStored: stored && (() => stored) }) ?? [],
  );
  return items.flatMap((item) => (item.kind === 'plan' ? item.plan : []));
}

/** Converts files that may be damaged. Whatever would keep a plan from being imported is among what is `said`. */
export async function convertDamaged(files) {
  const { plans: result, said, incomplete } = await convertUnchecked(files);
  // An import refuses rates without a plan, and an invalid plan, such as one with a line break in its name.
  return { result, said: [...said, ...incomplete, ...result.flatMap((plan) => checkPlan(plan))] };
}
