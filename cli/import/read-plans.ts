import { readJsonBytes } from '../../files/plans/json/zipped-json.ts';
import type { PlanAtRevision } from '../../files/plans/table/plan-table.ts';
import type { Chunks } from '../../files/text/decode.ts';
import { type PlanFile, unclosedArray } from '../../files/text/plan-file.ts';

/** Parses a line of a file: a plan, or one with its revision. */
export function parsePlan(line: string): PlanAtRevision {
  const value = JSON.parse(line) as PlanAtRevision | PlanAtRevision['plan'];
  return 'plan' in value ? value : { plan: value };
}

/** Opens a file, or without a path standard input. */
export const openSource = (path: string | undefined): Chunks =>
  path === undefined ? Bun.stdin.stream() : readJsonBytes(Bun.file(path));

/** Says so if the file lacks its end or has no plans, as after a failed export. Returns whether it does. */
export function reportIncomplete({ isCut, isUnclosed = false, isEmpty }: PlanFile): boolean {
  if (isEmpty) console.error('The file has no plans, so nothing was imported.');
  if (isUnclosed) console.error(`The file ${unclosedArray}`);
  if (isCut) console.error('The file is an incomplete export: its last line does not say "complete".');
  return isEmpty || isUnclosed || isCut;
}
