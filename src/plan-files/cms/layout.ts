import { splitVariant } from '../../plan/id.ts';
import type { Layout, ReadOptions } from '../layout.ts';
import { textOf, type UnreadableCell } from '../sheets/row.ts';
import type { Table } from '../sheets/table.ts';
import { chooseCmsFiles } from './choose-files.ts';
import { CmsColumns } from './columns.ts';
import { readCmsFiles } from './files.ts';
import { kinds } from './kinds.ts';
import { readStoredPremiums, type StoredKeys } from './stored-premiums.ts';

function findKind({ beginning }: Table) {
  const headers = beginning.map((cells) => new CmsColumns(cells.map(textOf)));
  return kinds.find(({ columns }) => headers.some((header) => header.findMissing(columns) === undefined))
    ?.cms;
}

async function listKeys(stored: NonNullable<ReadOptions['stored']>): Promise<StoredKeys[]> {
  const found: StoredKeys[] = [];
  for await (const { objectId, planYear, state = '', attributes = {} } of stored) {
    const { hiosPlanId, serviceAreaId: serviceArea } = attributes;
    if (hiosPlanId === undefined || serviceArea === undefined) continue;
    const { standardId } = splitVariant(hiosPlanId);
    const keys = { year: String(planYear), state, standardId, issuer: hiosPlanId.slice(0, 5), serviceArea };
    found.push({ objectId, keys });
  }
  return found;
}

export const cmsFiles: Layout = {
  name: 'a CMS Public Use File',
  hasPlans: true,
  matches: (table) => findKind(table) !== undefined,
  async *read(tables, { org, stored }) {
    const files = tables.map((table) => ({ ...table, cms: findKind(table) ?? 'Network' }));
    const { plans, benefits, premiums } = chooseCmsFiles(files);
    const cells: UnreadableCell[] = [];
    const report = (cell: UnreadableCell) => cells.push(cell);
    const stated =
      plans === undefined
        ? premiums && readStoredPremiums(premiums, report, stored && (() => listKeys(stored)))
        : readCmsFiles({ plans, benefits, premiums }, org, report);
    for await (const plan of stated ?? []) {
      for (const cell of cells.splice(0)) yield { kind: 'cell', cell };
      yield { kind: 'plan', plan };
    }
    for (const cell of cells) yield { kind: 'cell', cell };
  },
};
