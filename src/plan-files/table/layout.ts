import { toObjectId } from '../../plan/id.ts';
import type { Item, Layout, ReadOptions } from '../layout.ts';
import { textOf } from '../sheets/row.ts';
import type { Table } from '../sheets/table.ts';
import { statePlan, statePremiums } from '../stated-plan.ts';
import { readHeader } from './columns.ts';
import { groupRows } from './group-rows.ts';
import { readPremiumTables, toPlanKey } from './premium-table.ts';

/** Planbase's own tables: one row for each benefit, or for each rating area. */
export const simpleTables: Layout = {
  name: 'a simple table',
  hasPlans: true,
  matches: (table) =>
    readHeader(table)?.names.includes('plan') ||
    table.beginning.some((cells) => cells.map(textOf).includes('plan')),
  read: readSimpleTables,
};

async function* readSimpleTables(tables: readonly Table[], options: ReadOptions): AsyncGenerator<Item> {
  const { org, needsPlan = false } = options;
  const { premiums, others } = await readPremiumTables(tables);
  const notes: string[] = [];
  if (others.length > 0 || premiums.size === 0) {
    for await (const rows of groupRows(others, needsPlan, (text) => notes.push(text))) {
      const { id, planYear } = statePlan(rows, org);
      const key = toPlanKey(id, planYear);
      const found = premiums.get(key);
      premiums.delete(key);
      for (const text of notes.splice(0)) yield { kind: 'note', text };
      yield { kind: 'plan', plan: statePlan(rows, org, found?.cells, found?.premiums) };
    }
  }
  for (const text of notes) yield { kind: 'note', text };
  for (const found of premiums.values())
    yield { kind: 'plan', plan: statePremiums(toObjectId(org, found.id, found.planYear), found) };
}
