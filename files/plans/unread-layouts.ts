/** Recognizes common layouts that Planbase cannot read. Naming the layout helps more than an error for each column. */
import { squash } from '../sheets/header.ts';
import { textOf } from '../sheets/row.ts';
import type { Table } from '../sheets/table.ts';
import { readHeader } from './table/columns.ts';

const services = [
  /primary care|pcp/i,
  /special(?:ist|ty)/i,
  /emergency/i,
  /urgent care/i,
  /generic/i,
  /inpatient/i,
];

function hasServiceColumns(texts: readonly string[]): boolean {
  const names = texts.filter((text) => !/^attribute /i.test(text));
  const positions = services.map((service) => names.findIndex((name) => service.test(name)));
  return new Set(positions.filter((at) => at >= 0)).size >= 3;
}

const isSerff = (text: string): boolean =>
  /^\d{4} [\w &]+ Template v\d/.test(text) || squash(text) === 'hiosplanidstandardcomponentvariant';

export const isSerffTemplate = (table: Table): boolean => table.beginning.flat().map(textOf).some(isSerff);

/** Completes "plans.csv …" with what the table is and what to use instead; undefined if it is none of these layouts. */
export function explainUnreadLayout(table: Table): string | undefined {
  const rows = table.beginning.map((cells) => cells.map(textOf));
  if (isSerffTemplate(table))
    return 'is a SERFF template, which Planbase does not read: import the CMS Public Use Files (PUFs) or a simple table instead.';
  if (rows.some(hasServiceColumns) && !readHeader(table)?.names.includes('benefit'))
    return 'has one column for each service: import it by itself, as a table with one row for each plan.';
  return undefined;
}
