/** The rows that name a table's columns: the header, group headings above it, and hints below it. */

import { type Correction, toPlain } from '../../../files/columns/corrections.ts';
import { toLetters } from '../../../files/sheets/column-letters.ts';
import { findHeader, type Header } from '../../../files/sheets/header.ts';
import { type TableRow, textOf } from '../../../files/sheets/row.ts';
import type { Table } from '../../../files/sheets/table.ts';
import { toBase, toColumn } from './columns.ts';
import { maskSecrets, mayBeSecret } from './secrets.ts';
import { namesOtherBenefit, readBenefits } from './values.ts';
import { isOneOf, toTopic } from './vocabulary/phrases.ts';
import { medical, otherBenefits } from './vocabulary/topics.ts';

/** Returns the row with the most known headers or, if none has two, the first with the most words. */
export function findCensusHeader(table: Table, corrections: readonly Correction[]): Header | undefined {
  const corrected = new Set(corrections.map(({ header }) => toPlain(header)));
  const known = findHeader(table, (text) => corrected.has(toPlain(text)) || toColumn(text) !== undefined);
  // Hints below a header may have more known words than the header itself.
  const isHint =
    known?.texts.some(saysFormat) && known.above.filter(toColumn).length > known.texts.length / 2;
  const header =
    known && isHint
      ? findHeader({ ...table, beginning: table.beginning.slice(0, known.row - 1) }, Boolean)
      : (known ?? findHeader(table, (text) => /^\p{L}/u.test(text)));
  // In a file without a header, this is someone's row.
  return (
    header && { ...header, texts: header.texts.map((text) => (mayBeSecret(text) ? '' : maskSecrets(text))) }
  );
}

const formats = toTopic('mm dd*, mmdd*, dd mm*, ddmm*, yyyy*, required, optional');
const saysFormat = (text: string): boolean => formats.isIn(text) || text.toLowerCase().startsWith('e.g.');
const isUnit = (text: string): boolean => ['', '-', '$', '($)', 'USD', '(USD)'].includes(text);
const isInstruction = (text: string): boolean =>
  ['enter ', 'use '].some((verb) => toPlain(text).startsWith(verb));

/** Reports repeat their header on each page, and templates explain it in the rows below. */
export function listHintRows(rows: readonly TableRow[], header: Header): TableRow[] {
  const names = header.texts.map(toColumn);
  return rows.filter(({ cells }, at) => {
    const texts = cells.map(textOf);
    if (header.texts.every((text, column) => !names[column] || text === texts[column]))
      return header.texts.some((text, column) => text !== '' && text === texts[column]);
    return at <= 1 && (texts.every(isUnit) || explainsHeader(texts, names));
  });
}

export const isBirthOrAge = (name = ''): boolean => ['birth', 'age'].includes(toBase(name));

function explainsHeader(texts: readonly string[], names: readonly (string | undefined)[]): boolean {
  const isHint = (text: string, column: number) =>
    saysFormat(text) ||
    /^\D+ \D+ \D+$/.test(text) ||
    (text.length > 1 && toColumn(text) === (names[column] ?? ''));
  const births = [...texts.keys()].filter((column) => isBirthOrAge(names[column]));
  // `DOB unknown` is no hint, and neither is a format that someone has left in an employee's row.
  return (
    births.every((column) => texts[column] === '' || isHint(texts[column] ?? '', column)) &&
    texts.some(
      (text, column) =>
        saysFormat(text) ||
        isInstruction(text) ||
        (births.includes(column) && toColumn(text) === names[column]),
    ) &&
    texts.filter(isHint).length > texts.filter(Boolean).length / 2
  );
}

export interface Title {
  /** No other column has it. */
  readonly header: string;
  /** With the heading of its group. */
  readonly wording: string;
}

const benefitColumns = [undefined, 'plan', 'status', 'active', 'endDate'];
const isPersonHeading = isOneOf('spouse, child/dependent {n}, emergency contact, beneficiary');

/** `DOB` below the heading `Spouse` is `Spouse DOB`. `Election` below `Dental` is read as `Dental Election`. */
export function nameColumns({ texts, above }: Header, width: number): Title[] {
  const seen = new Set<string>();
  const all = texts.map(toPlain);
  const hasBenefits = namesBenefits(above);
  let heading = '';
  return Array.from({ length: width }, (_, at) => {
    if (above[at]) heading = above[at].replace(/\s+(?:info(?:rmation)?|details)$/i, '');
    const own = (texts[at] ?? '').replaceAll(/\s+/g, ' ');
    const withHeading = (text: string) =>
      own === '' || toPlain(own).startsWith(toPlain(text)) ? own : `${text} ${own}`;
    const text = isPersonHeading(heading) ? withHeading(heading) : own;
    const isTaken = text === '' || seen.has(toPlain(text));
    seen.add(toPlain(text));
    const meaning = toColumn(own);
    // Nothing shows where the last group ends, so a `Status` or a `Salary` after it is the employee's.
    const isInGroup =
      meaning === 'coverage' ||
      meaning === 'waived' ||
      all.indexOf(toPlain(own)) !== all.lastIndexOf(toPlain(own)) ||
      (Boolean(above[at]) && benefitColumns.includes(meaning));
    const group = medical.isIn(otherBenefits.removeFrom(heading)) ? 'Medical' : heading;
    return {
      header: isTaken ? `${text && `${text}, `}column ${toLetters(at)}` : text,
      wording: hasBenefits && isInGroup && !isPersonHeading(heading) ? withHeading(group) : text,
    };
  });
}

/** `Delta Dental PPO` is a heading beside one for medical coverage. Alone, it may be the title of the sheet. */
function namesBenefits(above: readonly string[]): boolean {
  const hasMedical = above.some((text) => medical.isIn(text) && !otherBenefits.isIn(text));
  return above.some((text) => readBenefits(text) !== undefined || (hasMedical && namesOtherBenefit(text)));
}
