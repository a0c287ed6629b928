/** Reads the plans of a market (a state and year) from a published folder, one file at a time. */

import type { Plan } from '../../../src/plan/types.ts';
import { isReal } from '../../comparison/market-change.ts';
import type { Folder } from '../../published/folder.ts';
import type { MarketEntry, PlanList } from '../../published/format.ts';
import { unpackPlans } from '../../published/packed-plans.ts';
import { unlessDamaged } from './data-files.ts';

/**
 * Lists a market's plan files. Like `readGroup`, it skips damaged files, so that a damaged market can still be compared
 * in part, and replaced.
 */
export async function listGroups(folder: Folder, entry: MarketEntry | undefined): Promise<PlanList> {
  const index = entry && (await unlessDamaged(folder.read(entry.index)));
  return (index && (await unlessDamaged(folder.read(index.plans)))) ?? [];
}

export async function readGroup(folder: Folder, { file }: PlanList[number]): Promise<Plan[]> {
  const packed = await unlessDamaged(folder.read(file));
  return packed === undefined ? [] : unpackPlans(packed);
}

export async function* readPlans(folder: Folder, entries: readonly MarketEntry[]): AsyncGenerator<Plan> {
  for (const entry of entries)
    for (const group of await listGroups(folder, entry)) yield* await readGroup(folder, group);
}

/** Whether any plan of these markets is not fictional. Stops reading at the first such plan. */
export async function hasRealPlans(folder: Folder, entries: readonly MarketEntry[]): Promise<boolean> {
  for await (const plan of readPlans(folder, entries)) if (isReal(plan)) return true;
  return false;
}
