import { recognize } from '../../../files/plans/cms/kinds.ts';
import { readBatches } from '../../../files/sheets/header.ts';
import { textOf } from '../../../files/sheets/row.ts';
import { openTables } from '../../../files/sheets/table.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { getOrAdd } from '../../../src/lib/get-or-add.ts';
import { states as stateNames, toState } from '../../../src/plan/states.ts';
import type { FileSet } from './sources.ts';

/**
 * Returns the HIOS IDs that the Plan Attributes PUF has in each of the chosen states. Throws an ExplainedError if it lacks the
 * year or one of them.
 */
export async function listPlans(
  path: string,
  year: number,
  { states, isFederal }: FileSet,
): Promise<Map<string, string[]>> {
  const plans = await listByState(path, year);
  if (plans.size === 0) throw new ExplainedError(`${path} has no plans for ${year}. Check its URL.`);
  if (states === undefined) return plans;
  const uncovered = [...states].filter((state) => !plans.has(state)).map((state) => stateNames[state]);
  if (uncovered.length > 0) {
    const remedy = isFederal
      ? 'For a state with its own exchange, pass --exchange-url URL.'
      : 'Check its URL.';
    throw new ExplainedError(
      `${path} has no plans for ${uncovered.join(' or ')}, so nothing was imported. ` +
        `It covers ${[...plans.keys()].sort().join(', ')}. ${remedy}`,
    );
  }
  return new Map([...plans].filter(([state]) => states.has(state)));
}

/** Leaves out rows whose year or state is unreadable, which the import names. */
export async function listByState(path: string, year: number): Promise<Map<string, string[]>> {
  const tables = (await openTables(Bun.file(path))) ?? [];
  const file = tables.map(recognize).find((found) => found?.kind.name === 'Plan Attributes');
  if (file === undefined) throw new ExplainedError(`${path} has no Plan Attributes PUF. Check its URL.`);
  const { table, header, columns } = file;
  const plans = new Map<string, string[]>();
  for await (const rows of readBatches(table, { row: header.row, columns })) {
    for (const { cells } of rows) {
      const read = (column: string) => textOf(cells[columns.get(column) ?? -1]);
      const state = toState(read('StateCode'));
      if (state !== undefined && Number(read('BusinessYear')) === year)
        getOrAdd(plans, state, () => []).push(read('PlanId'));
    }
  }
  return plans;
}
