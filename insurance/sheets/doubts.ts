/**
 * Warns about cells that are readable, but may not mean what they are read as. No warning changes an import's result.
 */
import { count } from '../../src/lib/count.ts';
import { findToday } from '../../src/lib/days.ts';
import { toMoney } from '../rules/care/cost-sharing.ts';
import { hasCommaBeforeCents } from '../rules/written-values.ts';
import { hasTime, readAmount, readDay, removeTime } from './cells.ts';
import { type Notation, NotationFinder } from './notation.ts';
import { type Cell, nameTable, type Place, textOf } from './row.ts';

/** A `custom date` is a company's own field, in which a time may matter. In a `copay`, a bare number is dollars. */
export type CellKind = 'date' | 'custom date' | 'amount' | 'copay';

type Cause = 'lost time' | 'century' | 'day first' | 'cents' | 'decimal comma';

interface Doubt {
  readonly cause: Cause;
  /** The warning about the first cell in the column that has this cause. */
  readonly warning: string;
  readonly rows: Set<number>;
}

const maxYearsAhead = 30;

/** Collects one warning for each column of a table and each cause. */
export class CellDoubts {
  readonly #found = new Map<string, Doubt>();
  readonly #dates = new NotationFinder();
  readonly #lastLikelyYear = Number(findToday().slice(0, 4)) + maxYearsAhead;

  add(cell: Cell | undefined, kind: CellKind, column: string, place: Place): void {
    const text = textOf(cell);
    if (text === '') return;
    const doubts =
      kind === 'date' || kind === 'custom date' ? this.#doubtDate(cell, kind) : doubtAmount(text, kind);
    for (const [cause, remark] of doubts) {
      const key = `${cause} ${column}`;
      const known = this.#found.get(key);
      if (known !== undefined) known.rows.add(place.row);
      else {
        const warning = `${nameTable(place)} row ${place.row}, ${column}: "${text.slice(0, 80)}" ${remark}.`;
        this.#found.set(key, { cause, warning, rows: new Set([place.row]) });
      }
    }
  }

  /** Returns the warnings, except about ambiguities that the table's other cells resolve. */
  list({ thousands }: Notation): string[] {
    const isSettled = (cause: Cause) =>
      (cause === 'day first' && this.#dates.find().order === 'day first') ||
      (cause === 'decimal comma' && thousands !== undefined);
    return [...this.#found.values()]
      .filter(({ cause }) => !isSettled(cause))
      .map(({ warning, rows }) =>
        rows.size === 1 ? warning : `${warning} The column has ${count(rows.size - 1, 'more such cell')}.`,
      );
  }

  *#doubtDate(cell: Cell | undefined, kind: CellKind): Generator<[Cause, string]> {
    const text = textOf(cell);
    const day = readDay(text);
    if (day === undefined) return;
    if (kind === 'custom date' && hasTime(text))
      yield ['lost time', 'is read without its time. To keep the time, read the column as text'];
    if (kind === 'custom date' && typeof cell === 'object' && cell.hasLostTime)
      yield [
        'lost time',
        'is read without its time. To keep the time, save the sheet as CSV, and read the column as text',
      ];
    const written = removeTime(text);
    const year = day.slice(0, 4);
    if (Number(year) > this.#lastLikelyYear && !written.includes(year))
      yield ['century', `is read as a day in ${year}. For another century, write the year with four digits`];
    // A date with points is always read with its day first, although an American may have meant the month.
    const withSlashes = written.replaceAll('.', '/');
    this.#dates.add(withSlashes);
    const monthFirst = withSlashes === written ? day : (readDay(withSlashes) ?? day);
    if (monthFirst !== day)
      yield [
        'day first',
        `is read with the day first, as ${day}. If the month is first, write ${monthFirst}`,
      ];
  }
}

function* doubtAmount(text: string, kind: CellKind): Generator<[Cause, string]> {
  if (hasCommaBeforeCents(text))
    yield [
      'decimal comma',
      'has a decimal comma, but other cells have decimal points. Check that no digit is missing',
    ];
  if (kind !== 'copay') return;
  const [, fraction] = /^(0[.,]\d+)(?:,? \w+ deductible)?$/i.exec(text) ?? [];
  const dollars = fraction && readAmount(fraction);
  if (dollars)
    yield [
      'cents',
      `is read as a copay of ${toMoney(dollars)}. If it is coinsurance, write it as a percentage`,
    ];
}
