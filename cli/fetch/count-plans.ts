import { CliError } from '../../local/cli-error.ts';
import { program } from '../../local/program.ts';
import { states as stateNames, toState } from '../../src/plan/states.ts';
import { recognize } from '../../src/plan-files/cms/kinds.ts';
import { readBatches } from '../../src/plan-files/sheets/header.ts';
import { textOf } from '../../src/plan-files/sheets/row.ts';
import { openTables } from '../../src/plan-files/sheets/table.ts';

/**
 * Returns how many plans the Plan Attributes PUF has in each of the chosen states. Throws a CliError if it lacks the
 * year or one of them.
 *
 * @param states undefined for all
 */
export async function countPlans(
  path: string,
  year: number,
  states: ReadonlySet<string> | undefined,
): Promise<Map<string, number>> {
  const counts = await countByState(path, year);
  if (counts.size === 0) throw new CliError(`${path} has no plans for ${year}. Check its URL.`);
  if (states === undefined) return counts;
  const uncovered = [...states].filter((state) => !counts.has(state)).map((state) => stateNames[state]);
  if (uncovered.length > 0) {
    throw new CliError(
      `The federal files for ${year} have no plans for ${uncovered.join(' or ')}, so nothing was imported. ` +
        `They cover the states that use HealthCare.gov: ${[...counts.keys()].sort().join(', ')}. ` +
        `CMS publishes the files of state-based exchanges separately, usually in May: load them with ${program} import.`,
    );
  }
  return new Map([...counts].filter(([state]) => states.has(state)));
}

/** Leaves out rows whose year or state is unreadable, which the import names. */
async function countByState(path: string, year: number): Promise<Map<string, number>> {
  const tables = (await openTables(Bun.file(path))) ?? [];
  const file = tables.map(recognize).find((found) => found?.kind.name === 'Plan Attributes');
  if (file === undefined) throw new CliError(`${path} is not a Plan Attributes PUF. Check its URL.`);
  const { table, header, columns } = file;
  const counts = new Map<string, number>();
  for await (const rows of readBatches(table, { row: header.row, columns })) {
    for (const { cells } of rows) {
      const read = (column: string) => textOf(cells[columns.get(column) ?? -1]);
      const state = toState(read('StateCode'));
      if (state !== undefined && Number(read('BusinessYear')) === year)
        counts.set(state, (counts.get(state) ?? 0) + 1);
    }
  }
  return counts;
}
