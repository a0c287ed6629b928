/** Finds the columns and rows of a census or a client list in a table. */

import type { Correction } from '../../../files/columns/corrections.ts';
import { type Header, readRows } from '../../../files/sheets/header.ts';
import { NotationFinder } from '../../../files/sheets/notation.ts';
import { nameTable, type TableRow, textOf } from '../../../files/sheets/row.ts';
import type { Table } from '../../../files/sheets/table.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { groupBy } from '../../../src/lib/group-by.ts';
import { type Layout, recognizeLayout } from '../layouts/layout.ts';
import { areRowNumbers, findPlaceholders } from '../people/ids.ts';
import { type Purpose, toBase, toPerson } from './columns.ts';
import { createDayReader, type DayReader, splitDates } from './dates.ts';
import { listHintRows, nameColumns } from './header-rows.ts';
import { haveAllRates } from './hourly.ts';
import { checkLowerTables } from './lower-tables.ts';
import { findMarks, type Marks } from './marks.ts';
import { findZipCodes, type ReadColumn, readColumns } from './read-columns.ts';
import { type Hide, namesSecret } from './secrets.ts';
import { readRelationship } from './values.ts';
import { toWrittenColumn } from './written-column.ts';

/** The rows are held in memory. 5,000 employees with their families have far fewer. */
const maxRows = 100_000;
const maxCells = 5_000_000;

const amountColumns = [
  'income',
  'yearlyPay',
  'monthlyPay',
  'hourlyPay',
  'pay',
  'previousIncome',
  'allowance',
  'premium',
  'netPremium',
  'credit',
];
const dateColumns = ['birth', 'startDate', 'endDate'];

/** The options for reading a census table. */
export interface Reading {
  readonly purpose: Purpose;
  /** On which ages count. */
  readonly day: string;
  readonly corrections: readonly Correction[];
  /** Replaces a secret, in the same way in all sheets of a file. */
  readonly hide: Hide;
}

export interface CensusTable extends Reading {
  readonly table: Table;
  readonly header: Header;
  readonly layout: Layout | undefined;
  /** Someone whose end date is before this day has left. The plan of every client ends with the year. */
  readonly cutoff: string;
  readonly rows: readonly TableRow[];
  /** Rows that repeat the header, or explain it. */
  readonly hintRows: readonly number[];
  /** Rows such as an average, below a header of their own. */
  readonly summaryRows?: readonly number[];
  readonly columns: readonly ReadColumn[];
  /** The columns that are read. */
  readonly named: ReadonlyMap<string, ReadColumn>;
  /** The entries of `named`, grouped by meaning, such as `status` and `status#2` under `status`. */
  readonly byMeaning: ReadonlyMap<string, readonly (readonly [string, ReadColumn])[]>;
  /** The positions of numbers to the right of the header. A comma without quotes moves the rest of its row there. */
  readonly strayColumns: readonly number[];
  /** The dependents who have columns in the employee's row, such as `child2`. */
  readonly relatives: readonly string[];
  /** Whether columns such as `Dependent name` stand beside the employee's. */
  readonly hasDependentColumns: boolean;
  /** Whether some row is marked as the employee's, so that `S` is not the subscriber. */
  readonly namesEmployees: boolean;
  /** Whether some row is marked as a spouse's, so that `S` may be a son. */
  readonly namesSpouses: boolean;
  readonly marks: Marks;
  /** Whether everyone with a salary also has an hourly rate, so that a rate does not show who is paid by the hour. */
  readonly hasAllRates: boolean;
  /** The column that links a family. */
  readonly keyColumn: string;
  /** Whether that column has IDs, and not names or the numbers of the rows. */
  readonly hasRealIds: boolean;
  /** The texts in the columns of IDs that identify nobody, such as `Pending`. */
  readonly placeholders: ReadonlySet<string>;
  readonly readDays: DayReader;
  /** The texts that could not be used so far, by header. */
  readonly refused: Map<string, Set<string>>;
}

/** @throws {ExplainedError} if there are too many rows, or the table is damaged */
export async function openCensusTable(table: Table, header: Header, reading: Reading): Promise<CensusTable> {
  const positions = new Map<string, number>();
  const all: TableRow[] = [];
  const repeatedHeaders: number[] = [];
  const onRepeatedHeader = (row: number) => repeatedHeaders.push(row);
  for await (const row of readRows(table, { row: header.row, columns: positions, onRepeatedHeader })) {
    if (all.push(row) > maxRows) throw new ExplainedError(`${nameTable(table)} has more than 100,000 rows.`);
  }
  const hints = new Set(listHintRows(all, header));
  const width = all.reduce(
    (most, { cells }) => Math.max(most, cells.findLastIndex(textOf) + 1),
    header.texts.findLastIndex(Boolean) + 1,
  );
  if (width * all.length > maxCells)
    throw new ExplainedError(
      `${nameTable(table)} has more than 5 million cells. Remove the columns that are not needed.`,
    );
  const titles = nameColumns(header, width);
  const layout = recognizeLayout(header.texts, reading.purpose === 'book' ? 'book' : 'census');
  const firstBelowHints = all.findIndex((row) => !hints.has(row));
  const belowHints = firstBelowHints === -1 ? [] : all.slice(firstBelowHints);
  const summaries = new Set(checkLowerTables(belowHints, header, reading.day));
  const body = all.filter((row) => !hints.has(row) && !summaries.has(row));
  // Secret columns come first, so that their numbers are also hidden where they serve as IDs.
  for (const [at, { header }] of titles.entries())
    if (namesSecret(header)) for (const { cells } of body) reading.hide(textOf(cells[at]), true);
  const written = titles.map((title, at) =>
    toWrittenColumn(
      title,
      body.map(({ cells }) => cells[at] ?? ''),
      { ...reading, layout },
    ),
  );
  const cutoff = reading.purpose === 'book' ? `${Number(reading.day.slice(0, 4)) - 1}-12-31` : reading.day;
  const listed = readColumns(written, reading.purpose, cutoff);
  const columns = listed.concat(findZipCodes(listed) ?? []);
  const rows = body.map((row, at) => ({ ...row, cells: columns.map(({ cells }) => cells[at] ?? '') }));
  const strays = columns
    .slice(header.texts.findLastIndex(Boolean) + 1)
    .filter(
      ({ name, isCorrected, values }) => !name && !isCorrected && values.every((text) => /^\d/.test(text)),
    );
  for (const column of strays) Object.assign(column, { question: undefined, remark: undefined });
  const named = new Map<string, ReadColumn>();
  const finder = new NotationFinder();
  for (const [at, column] of columns.entries()) {
    if (column.name === undefined) continue;
    named.set(column.name, column);
    positions.set(column.name, at);
    if (!amountColumns.includes(column.name)) continue;
    for (const { cells } of rows) if (typeof cells[at] === 'string') finder.add(cells[at], table.delimiter);
  }
  const notation = finder.find();
  const dates = [...named].filter(([name]) => dateColumns.includes(toBase(name)));
  const people = new Set([...named.keys()].map(toPerson).filter(Boolean));
  const roles = new Set(
    [...named].flatMap(([name, { values }]) =>
      toBase(name) === 'relationship' ? values.map(readRelationship) : [],
    ),
  );
  const placeholders = new Set(
    ['id', 'familyId'].flatMap((name) => [...findPlaceholders(named.get(name)?.values ?? [])]),
  );
  const namesHeads = people.has('dependent') || repeatsHeads(named, reading.purpose);
  const keyColumn = findKeyColumn(named, placeholders, namesHeads);
  return {
    ...reading,
    table,
    header,
    layout,
    cutoff,
    rows: rows.map((row) => ({ ...row, notation })),
    hintRows: [...hints].map(({ place }) => place.row).concat(repeatedHeaders),
    summaryRows: [...summaries].map(({ place }) => place.row),
    columns: listed.filter((column, at) => header.texts[at] || column.values.length > 0),
    named,
    byMeaning: groupBy([...named], ([name]) => name.split('#')[0] ?? name),
    strayColumns: strays.map((column) => columns.indexOf(column)),
    relatives: [...people].filter((person) => person !== 'dependent'),
    hasDependentColumns: people.has('dependent'),
    namesEmployees: roles.has('self'),
    namesSpouses: roles.has('spouse'),
    marks: findMarks(named),
    hasAllRates: reading.purpose === 'ichra' && haveAllRates(named),
    keyColumn,
    hasRealIds: keyColumn === 'id' ? !countsRows(named.get('id')) : !isName(keyColumn),
    placeholders,
    readDays: createDayReader(
      dates.flatMap(([, column]) => column.values.flatMap(splitDates)),
      named.get('birth')?.header ?? '',
    ),
    refused: new Map(),
  };
}

/** Whether a client list has the client's name in the rows of their dependents. */
function repeatsHeads(named: CensusTable['named'], purpose: Purpose): boolean {
  const [{ texts: names = [] } = {}, { texts: roles = [] } = {}] = [
    named.get('name'),
    named.get('relationship'),
  ];
  const isHead = (_: string, at: number) => readRelationship(roles[at] ?? '') === 'self';
  const heads = new Set(names.filter(isHead));
  return (
    purpose === 'book' && names.every((name) => name === '' || heads.has(name)) && heads.size < names.length
  );
}

export const isName = (column: string): boolean => column === 'name' || column === 'lastName';

const countsRows = (column: ReadColumn | undefined): boolean =>
  column?.values.length === column?.texts.length &&
  areRowNumbers(column?.values ?? [], column?.texts.length ?? 0);

/** Prefers IDs that repeat. Where dependents have columns of their own, the name is the employee's. */
function findKeyColumn(
  named: CensusTable['named'],
  placeholders: ReadonlySet<string>,
  namesHeads: boolean,
): string {
  const ids = ['familyId', 'ssn', 'id'].filter((name) => named.has(name));
  const repeats = (name: string) => {
    const texts = named.get(name)?.texts.filter((text) => text !== '' && !placeholders.has(text)) ?? [];
    return new Set(texts).size < texts.length;
  };
  const names = namesHeads ? ['lastName', 'name'].filter((name) => named.has(name)) : [];
  return ids.find(repeats) ?? ids[0] ?? names[0] ?? 'id';
}
