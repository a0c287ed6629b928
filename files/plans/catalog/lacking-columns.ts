import type { Plan } from '../../../src/plan/types.ts';
import { listShownHeaders } from './catalog-table.ts';
import { findColumn, parseCustomHeader } from './columns.ts';
import type { CorrectedSheet } from './corrected-sheet.ts';

/**
 * Detects a possibly renamed column. An unrecognized header becomes a new custom field, and the value that the column
 * used to fill goes stale. So if a row adds a custom field, this lists the stored values that have no column.
 */
export function listLackingColumns(sheet: CorrectedSheet, stored: Plan, edited: Plan): string[] {
  if (!sheet.isCompanySheet) return [];
  const storedFields = Object.keys(stored.custom ?? {});
  if (Object.keys(edited.custom ?? {}).every((name) => storedFields.includes(name))) return [];
  const statedFields = new Set([...sheet.columns.keys()].map((header) => parseCustomHeader(header)?.name));
  const hasDefault = (header: string) => sheet.readDefault(header) === findColumn(header)?.show(stored);
  return [
    ...listShownHeaders(stored).filter((header) => !sheet.columns.has(header) && !hasDefault(header)),
    ...storedFields.filter((name) => !statedFields.has(name)).map((name) => `custom ${name}`),
  ];
}
