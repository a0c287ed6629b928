/** The step that a census and a client list share: from a file to its rows, with the review of its columns. */

import {
  type Correction,
  findSaved,
  ignore,
  mergeCorrections,
  type SavedCorrections,
  toPlain,
} from '../../../files/columns/corrections.ts';
import type { Review } from '../../../files/columns/review.ts';
import { textOf } from '../../../files/sheets/row.ts';
import { explainQuotedLines } from '../../../files/sheets/stray-quotes.ts';
import { listWarnings, openTables } from '../../../files/sheets/table.ts';
import { type NamedFile, nameOf } from '../../../files/text/decode.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { CensusRow } from './census-row.ts';
import { type CensusTable, openCensusTable } from './census-table.ts';
import { type Column, listMeanings, type Purpose, readMeaning, toLabel } from './columns.ts';
import { findCensusHeader } from './header-rows.ts';
import { ReviewError } from './review.ts';
import { reviewColumn } from './review-column.ts';
import { createHider, type Hide, maskSecrets } from './secrets.ts';

export interface Corrections {
  readonly given?: readonly Correction[];
  /** Corrections saved earlier. They apply if they match the file's headers, unless `given` says otherwise. */
  readonly saved?: readonly SavedCorrections[];
  /** The encoding of a CSV file without a byte order mark. It belongs to one file, so it is never saved. */
  readonly encoding?: string | undefined;
}

export interface OpenCensus {
  readonly file: string;
  /** The rows of each sheet that has people. */
  readonly sheets: readonly (readonly CensusRow[])[];
  readonly notes: string[];
  /** Has the values that were refused until now. */
  readonly review: () => Review;
  /** Throws a `ReviewError`. */
  readonly stop: (message: string) => never;
  /** Stops unless there is one of these columns. */
  readonly require: (columns: readonly Column[], wanted: string) => void;
}

/** Nine digits count under any header, because some employers use that number as the ID. */
const looksSecret = (text: string): boolean => maskSecrets(text) !== text;

const hasPeople = ({ named }: CensusTable): boolean =>
  ['birth', 'age', 'dependent.birth', 'dependent.age'].some((name) => named.has(name));

/**
 * @param day on which ages count
 * @throws {ReviewError} if a column needs the user's decision
 * @throws {ExplainedError} if the file has no table, or a correction does not fit it
 */
export async function openCensus(
  source: NamedFile,
  purpose: Purpose,
  day: string,
  { given = [], saved = [], encoding }: Corrections,
): Promise<OpenCensus> {
  const file = nameOf(source);
  const found = (await openTables(source, () => encoding)) ?? [];
  const beginnings = found.flatMap(({ beginning }) => beginning.map((cells) => cells.map(textOf)));
  const remembered = beginnings.flatMap((texts) => findSaved(saved, texts)?.corrections ?? []);
  const corrections = mergeCorrections(remembered, given);
  const hider = createHider();
  let mayHaveSecrets =
    found.some(({ isBesideUnread }) => isBesideUnread) || beginnings.flat().some(looksSecret);
  const hide: Hide = (text, isInSecretColumn) => {
    const kept = hider(text, isInSecretColumn);
    mayHaveSecrets ||= kept !== text || looksSecret(text);
    return kept;
  };
  const reading = { purpose, day, corrections, hide };
  const all: CensusTable[] = [];
  for (const table of found) {
    const header = findCensusHeader(table, corrections);
    if (header !== undefined) all.push(await openCensusTable(table, header, reading));
  }
  const tables = all.some(hasPeople) ? all.filter(hasPeople) : all.slice(0, 1);
  const needs = (wanted: string) => `${file} needs a header row with ${wanted}.`;
  const people = '"Date of birth" or "Age", and another column such as "Name" or "Relationship"';
  const [first] = tables;
  if (first === undefined) {
    const cause = found.map(explainQuotedLines).find(Boolean);
    throw new ExplainedError(cause === undefined ? needs(people) : `${file} ${cause}`);
  }
  checkCorrections(file, given, tables, purpose);

  const review = (): Review => ({
    file,
    layout: first.layout?.name,
    headers: first.header.texts,
    corrections,
    usesSaved: remembered.length > 0,
    mayHaveSecrets: mayHaveSecrets || all.length < found.length,
    columns: tables.flatMap((table) => table.columns.map((column) => reviewColumn(column, table))),
  });
  const stop = (message: string): never => {
    throw new ReviewError(message, review());
  };
  const require: OpenCensus['require'] = (columns, wanted) => {
    if (!tables.some(({ named }) => columns.some((column) => named.has(column)))) stop(needs(wanted));
  };
  const questions = tables.flatMap(({ columns }) => columns.flatMap(({ question }) => question?.text ?? []));
  if (questions.length > 0) stop(`${file} was not quoted. ${questions.join(' ')}`);
  require(['birth', 'age'], people);

  const notes = [
    ...found
      .filter((table) => table.beginning.length > 1 && !tables.some((each) => each.table === table))
      .map(
        ({ file, sheet = file }) =>
          `The sheet ${sheet} is not read, because it has no dates of birth or ages.`,
      ),
    ...listWarnings(found),
    ...tables.flatMap(listNotes),
  ];
  const sheets = tables.map((table) => listRows(table, notes, stop));
  return { file, sheets, notes, review, stop, require };
}

function checkCorrections(
  file: string,
  corrections: readonly Correction[],
  tables: readonly CensusTable[],
  purpose: Purpose,
): void {
  const headers = tables.flatMap(({ columns }) => columns.map(({ header }) => header));
  for (const { header, value, meaning } of corrections) {
    if (!headers.some((each) => toPlain(each) === toPlain(header)))
      throw new ExplainedError(`${file} has no column "${header}". Its columns are: ${headers.join('; ')}.`);
    if (value === undefined && meaning !== ignore && readMeaning(meaning) === undefined) {
      const known = listMeanings(purpose).join(', ');
      throw new ExplainedError(
        `"${meaning}" is not a known meaning for "${header}". Use one of these: ${known}.`,
      );
    }
  }
}

const describeFooter = (row: number): string => `Row ${row} is skipped as a total or a remark.`;

function listNotes({ columns, hintRows, summaryRows = [] }: CensusTable): string[] {
  return [
    ...columns.flatMap(({ header, name, source }) =>
      source === 'values' && name
        ? `The column "${header}" is read as ${toLabel(name)}, judging by its values.`
        : [],
    ),
    ...columns.flatMap(({ remark }) => remark ?? []),
    ...hintRows.map((row) => `Row ${row} is skipped as a second header.`),
    ...summaryRows.map(describeFooter),
  ];
}

function listRows(table: CensusTable, notes: string[], stop: OpenCensus['stop']): CensusRow[] {
  const rows = table.rows.map((row) => new CensusRow(table, row));
  const last = rows.findLastIndex(({ isFooter }) => !isFooter);
  return rows.filter(({ place, isFooter, statusHeading }, at) => {
    if (statusHeading !== undefined && at < last) {
      stop(
        `${place.file} row ${place.row}: "${statusHeading}" may apply to the rows below it. Remove those rows, or state this in a column "Status".`,
      );
    }
    if (isFooter) notes.push(describeFooter(place.row));
    return !isFooter;
  });
}
