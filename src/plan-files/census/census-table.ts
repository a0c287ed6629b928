/** Finds the columns and rows of a census in a table. */
import { ExplainedError } from '../../lib/explained-error.ts';
import { findHeader, findNotation, readRows } from '../sheets/header.ts';
import { nameTable, type TableRow, textOf } from '../sheets/row.ts';
import type { Table } from '../sheets/table.ts';
import { createAgeReader } from './birth-dates.ts';
import { type Column, toColumn } from './columns.ts';
import { readRelationship } from './values.ts';

/** The rows are held in memory. 5,000 employees with their families have far fewer. */
const maxRows = 100_000;

export interface CensusTable {
  readonly table: Table;
  /** On which ages count. */
  readonly day: string;
  readonly rows: readonly TableRow[];
  /** The header's text for each column that is read. */
  readonly titles: ReadonlyMap<string, string>;
  /** Of the other columns that have values. */
  readonly unusedTitles: readonly string[];
  /** The dependents who have columns in the employee's row, such as `child2`. */
  readonly relatives: readonly string[];
  /** Whether columns such as `Dependent name` stand beside the employee's. */
  readonly hasDependentColumns: boolean;
  /** Whether a row calls the employee something other than `S`. */
  readonly namesEmployees: boolean;
  readonly readAge: (birthDate: string) => number | undefined;
}

/** A second one of these changes no price. */
const mayRepeat: readonly string[] = ['id', 'name', 'firstName', 'lastName', 'county'] satisfies Column[];

/**
 * Returns undefined if the table has no dates of birth or ages.
 *
 * @param day on which ages count
 * @throws {ExplainedError} if two columns mean the same, or there are too many rows
 */
export async function openCensusTable(table: Table, day: string): Promise<CensusTable | undefined> {
  const header = findHeader(table, (text) => toColumn(text) !== undefined);
  const names = header?.texts.map(toColumn) ?? [];
  if (header === undefined || !names.some((name) => /^(?:dependent\.)?(?:birth|age)$/.test(name ?? '')))
    return undefined;
  const columns = new Map<string, number>();
  for (const [at, name] of names.entries()) {
    if (name === undefined) continue;
    const first = columns.get(name);
    // `Employee ID` links a family; a plain `ID` may only count rows.
    if (first === undefined || (name === 'id' && /^id$/i.test(header.texts[first] ?? '')))
      columns.set(name, at);
    else if (!mayRepeat.includes(name)) {
      const both = `"${header.texts[first]}" and "${header.texts[at]}"`;
      throw new ExplainedError(
        `${nameTable(table)} row ${header.row}: ${both} mean the same. Rename or remove one.`,
      );
    }
  }
  const frame = { row: header.row, columns };
  const notation = await findNotation(table, frame, (name) => /pay$|income|allowance/i.test(name));
  const rows: TableRow[] = [];
  for await (const row of readRows(table, { ...frame, notation })) {
    if (rows.push(row) > maxRows) throw new ExplainedError(`${nameTable(table)} has more than 100,000 rows.`);
  }
  const readColumn = (at = -1) => rows.map(({ cells }) => textOf(cells[at])).filter((text) => text !== '');

  if (!columns.has('relationship')) {
    const at = header.texts.findIndex((_, index) => {
      // As a coverage tier, `S` and `C` are employees with a spouse or children.
      const texts = readColumn(index);
      return areRelationships(names[index] === 'coverage' ? texts.filter(({ length }) => length > 1) : texts);
    });
    columns.delete(names[at] ?? '');
    if (at >= 0) columns.set('relationship', at);
  }
  const titles = new Map([...columns].map(([name, at]) => [name, header.texts[at] || `column ${at + 1}`]));
  const births = [...columns].filter(([name]) => name.endsWith('birth')).flatMap(([, at]) => readColumn(at));
  const people = new Set([...columns.keys()].flatMap((name) => /^\w+(?=\.)/.exec(name) ?? []));
  const used = new Set(columns.values());
  return {
    table,
    day,
    // Reports repeat their header on each page.
    rows: rows.filter(({ cells }) => ![...used].every((at) => textOf(cells[at]) === header.texts[at])),
    titles,
    unusedTitles: header.texts.filter(
      (text, at) => text !== '' && !used.has(at) && readColumn(at).length > 0,
    ),
    relatives: [...people].filter((person) => person !== 'dependent'),
    hasDependentColumns: people.has('dependent'),
    namesEmployees: readColumn(columns.get('relationship')).some((text) => readRelationship(text) === 'self'),
    readAge: createAgeReader(day, births, titles.get('birth') ?? ''),
  };
}

/** Columns such as `Type` or `Status` often hold relationships. A letter proves nothing unless `E` is there, too. */
function areRelationships(texts: readonly string[]): boolean {
  const known = texts.filter((text) => /^s$/i.test(text) || readRelationship(text) !== undefined);
  const dependents = known.filter((text) => readRelationship(text) !== 'self');
  if (dependents.some((text) => /^[a-z]{2}/i.test(text))) return known.length > texts.length / 2;
  return dependents.length > 0 && known.length === texts.length && /^ee?$/i.test(texts[0] ?? '');
}
