/** Finds how recent the files of each state and year are. */

import type { CmsFile } from '../../../files/plans/cms/kinds.ts';
import { readDay, readYear, saysNothing } from '../../../files/sheets/cells.ts';
import { american, type Notation, NotationFinder } from '../../../files/sheets/notation.ts';
import { type TableRow, textOf } from '../../../files/sheets/row.ts';
import { describe } from '../../../files/sheets/unreadable.ts';
import { getOrAdd } from '../../../src/lib/get-or-add.ts';
import { stateOfPlan } from '../../../src/plan/states.ts';
import { readState } from './values.ts';

interface Dated {
  readonly state: string | undefined;
  /** Undefined if the file has no years. */
  readonly planYear: number | undefined;
  readonly text: string;
  /** The first row with these values. */
  readonly source: Pick<TableRow, 'place' | 'notation'>;
}

type ReadDate = Dated & { readonly day: string | undefined };

export class ImportDates {
  /** For each file, its distinct values. */
  readonly #files: Map<string, Dated>[] = [];

  /** Returns the same file with a hook that collects its dates while it is read. */
  watch(file: CmsFile): CmsFile {
    const { columns } = file;
    if (!columns.has('ImportDate')) return file;
    const [dateAt, yearAt] = [columns.get('ImportDate'), columns.get('BusinessYear')];
    const [stateAt, planAt] = [columns.get('StateCode'), columns.get('PlanId')];
    const found = new Map<string, Dated>();
    this.#files.push(found);
    let last: TableRow['cells'] | undefined;
    return {
      ...file,
      onRow(_, { cells, place, notation }) {
        const isRepeated = (at: number) => cells[at] === last?.[at];
        // A shortcut: millions of rows have the same values as the previous row.
        if (last && isRepeated(dateAt) && isRepeated(yearAt) && isRepeated(stateAt) && isRepeated(planAt))
          return;
        last = cells;
        const text = textOf(cells[dateAt]);
        if (saysNothing(text)) return;
        const state = readState(textOf(cells[stateAt])) ?? stateOfPlan(textOf(cells[planAt]));
        const planYear = readYear(textOf(cells[yearAt]));
        if (planYear === undefined && yearAt >= 0) return;
        getOrAdd(found, `${state} ${planYear} ${text}`, () => ({
          state,
          planYear,
          text,
          source: { place, notation },
        }));
      },
    };
  }

  /** Returns the latest date of a state and year, as yyyy-MM-dd; undefined if the files have none. */
  find(state: string, planYear: number): string | undefined {
    const isOwn = (each: Dated) => each.state === state && (each.planYear ?? planYear) === planYear;
    return readDates(this.#files)
      .flat()
      .filter(isOwn)
      .flatMap(({ day }) => day ?? [])
      .sort()
      .at(-1);
  }

  /** Reports the first unreadable date of each file. No price depends on that date, so the import still succeeds. */
  describeUnreadable(): string[] {
    return readDates(this.#files).flatMap((dates) => {
      const first = dates.find(({ day }) => day === undefined);
      if (first === undefined) return [];
      // Drops the time, so that the error message gives the advice for dates.
      const value = first.text.replace(/ \d\d?:.*/, '');
      const cell = describe({ ...first.source.place, column: 'ImportDate', value });
      return `${cell} The plans' date ignores such cells.`;
    });
  }
}

function findOrder(texts: readonly string[]): Notation['order'] {
  const finder = new NotationFinder();
  for (const text of texts) finder.add(text);
  return finder.find().order;
}

/**
 * Parses each file's dates. In some files, no date reveals whether the day or the month comes first. The month is then
 * assumed to be first, as in the published files. But if another file was saved with the day first, no order is
 * assumed, and a date such as 1/4/2026 is unreadable.
 */
function readDates(files: readonly ReadonlyMap<string, Dated>[]): ReadDate[][] {
  const surveyed = files.map((found) => {
    const dates = [...found.values()];
    const texts = dates.map(({ text }) => text);
    const order = dates[0]?.source.notation?.order === 'day first' ? 'day first' : findOrder(texts);
    // Adds a day-first date as a probe: it conflicts only if some date clearly has the month first.
    return {
      dates,
      order,
      isShown: order === 'day first' || findOrder([...texts, '31/1/2000']) === undefined,
    };
  });
  const hasDayFirst = surveyed.some(({ order }) => order === 'day first');
  return surveyed.map(({ dates, order, isShown }) => {
    const notation = { ...american, order: isShown || !hasDayFirst ? order : undefined };
    return dates.map((dated) => ({ ...dated, day: readDay(dated.text, notation) }));
  });
}
