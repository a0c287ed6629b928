/** Finds the plan that a row is about. */
import { toObjectId, toShownId } from '../../../src/plan/id.ts';
import { isNull } from '../../sheets/nulls.ts';
import { textOf, type UnreadableCell } from '../../sheets/row.ts';
import type { StatedPlan } from '../stated-plan.ts';
import { readRevision } from '../table/plan-rows.ts';
import { readId } from '../table/table-plan.ts';
import { isEmpty, isFault } from './cells.ts';
import type { CorrectedSheet } from './corrected-sheet.ts';
import type { SheetRow } from './sheet.ts';

/** If the row has its `objectId`, that is also the `id`, and `planYear` is empty. */
export type RowKey = Pick<StatedPlan, 'id' | 'planYear' | 'objectId' | 'revision'>;

export interface CatalogRow {
  readonly sheet: CorrectedSheet;
  readonly row: SheetRow;
  readonly key: RowKey;
}

export const findKeyColumn = (sheet: CorrectedSheet): string =>
  sheet.listSources('objectId').length > 0 ? 'objectId' : 'plan';

/** Returns the key of a row's plan, or the cell that prevents identifying the plan. */
export function identifyRow(sheet: CorrectedSheet, row: SheetRow, org: string): RowKey | UnreadableCell {
  const refuse = (name: string, problem?: string) => sheet.toUnreadable(row, name, problem);
  if (row.isShifted)
    return refuse(
      findKeyColumn(sheet),
      'is in a row with more cells than the header. Put numbers such as "1,500" in quotes',
    );
  const revisionCell = sheet.cell(row, 'revision');
  const revision = readRevision(textOf(revisionCell));
  if (revision === undefined && !isEmpty(revisionCell))
    return refuse('revision', 'is not a revision. Export the plan again, or clear the cell');
  const keyCell = sheet.cell(row, 'plan');
  const key = textOf(keyCell);
  const idCell = sheet.cell(row, 'objectId');
  // A stored ID may be any text, even with spaces around it. A row with a revision comes from an export, so its ID is
  // taken verbatim. In other rows, a stray space or a damaged ID could create a plan by mistake.
  const written = typeof idCell === 'string' ? idCell : idCell.text;
  const objectId = revision === undefined ? written.trim() : written;
  if (objectId !== '') {
    const isDamaged = isFault(idCell) || isNull(idCell) || readId(objectId) === undefined;
    if (isDamaged && revision === undefined) return refuse('objectId');
    if (key !== '' && key !== toShownId(objectId))
      return refuse('plan', `contradicts the objectId ${objectId}. Clear one of them`);
    return { id: objectId, planYear: '', objectId, revision };
  }
  if (isFault(keyCell)) return refuse('plan');
  if (key === '')
    return refuse(findKeyColumn(sheet), 'does not identify a plan, so the row was not imported. Fill it in');
  const { kind, value: year = sheet.readDefault('planYear') } = sheet.read(row, 'planYear');
  if (kind === 'unreadable') return { ...refuse('planYear'), plan: key };
  if (year === undefined)
    return {
      ...refuse('planYear', 'has no year, which is part of the ID. Fill it in, or give a default'),
      plan: key,
    };
  return { id: key, planYear: String(year), objectId: toObjectId(org, key, String(year)), revision };
}
