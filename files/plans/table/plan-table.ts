import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { hasCustom } from '../../../src/plan/custom.ts';
import { withoutLabel } from '../../../src/plan/sync-label.ts';
import type { Plan } from '../../../src/plan/types.ts';
import { toCsv } from '../../sheets/csv.ts';
import type { SheetCell } from '../../sheets/sheet.ts';
import { writeWorkbook } from '../../sheets/write-workbook.ts';
import { knownColumns, requiredColumns, sortLike } from './columns.ts';
import { findLoss } from './find-loss.ts';
import { type Cells, toRows, toText } from './plan-rows.ts';
import { premiumColumns, rateColumns, rateWords, toPremiumRows } from './premium-rows.ts';

/** A plan, and its revision at the time of the export. */
export interface PlanAtRevision {
  readonly plan: Plan;
  readonly revision?: number | undefined;
}

const maxXlsxRows = 1_048_576;

/** One of the two tables of an export. */
interface Sheet {
  readonly name: string;
  readonly toRows: (plan: Plan, revision?: number) => readonly Cells[];
  /** The columns that any plan uses. */
  readonly columns: Set<string>;
  /** Every column that there may be, in the order of the header. */
  readonly order: readonly string[];
  /** The values for cells that a row leaves empty. */
  readonly defaults: Cells;
  rows: number;
}

/** Reads the same plans as were passed to `add`, from the beginning on each call. */
type ReadPlansAgain = () => AsyncIterable<PlanAtRevision> | Iterable<PlanAtRevision>;

/**
 * Exports plans as two importable tables: one with a row per benefit, and one with a row per rating area. A first pass
 * (`add`) collects the columns and a second writes the rows, so only xlsx keeps the tables in memory.
 */
export class PlanTable {
  readonly #plans: Sheet = {
    name: 'Plans',
    toRows,
    columns: new Set(requiredColumns),
    order: knownColumns,
    defaults: {},
    rows: 0,
  };
  readonly #premiums: Sheet = {
    name: 'Premiums',
    toRows: toPremiumRows,
    columns: new Set(),
    order: premiumColumns,
    defaults: Object.fromEntries(rateColumns.map((name) => [name, rateWords.none])),
    rows: 0,
  };
  #org: string | undefined;
  #omitsCustom = false;

  /** Adds the columns of a plan. Returns why it does not fit into a table; undefined if it does. */
  add({ plan, revision }: PlanAtRevision): string | undefined {
    this.#org ??= plan._org;
    if (plan._org !== this.#org)
      return `it belongs to ${plan._org}. Export each organization to a separate file`;
    const loss = findLoss(plan);
    if (loss !== undefined) return loss;
    this.#omitsCustom ||= hasCustom(withoutLabel(plan));
    for (const sheet of [this.#plans, this.#premiums]) {
      const rows = sheet.toRows(plan, revision);
      for (const name of rows.flatMap(Object.keys)) sheet.columns.add(name);
      sheet.rows += rows.length;
    }
    return undefined;
  }

  /** Says which data of the exported plans the table leaves out; undefined if none. */
  get omission(): string | undefined {
    if (!this.#omitsCustom) return undefined;
    return 'The table leaves out custom fields. Importing it keeps the stored ones, and an .ndjson export has them.';
  }

  get hasPremiums(): boolean {
    return this.#premiums.rows > 0;
  }

  /** Returns an xlsx file with a sheet for each table. */
  async toWorkbook(readPlans: ReadPlansAgain): Promise<Blob> {
    const sheets = [this.#plans, ...(this.hasPremiums ? [this.#premiums] : [])];
    if (sheets.some(({ rows }) => rows >= maxXlsxRows))
      throw new ExplainedError(
        `An xlsx file has at most ${maxXlsxRows} rows. Export fewer plans, or a .csv file.`,
      );
    const written = sheets.map(async ({ name, columns, order, defaults, toRows }) => {
      const header = sortLike(order, columns);
      const rows: SheetCell[][] = [];
      for await (const { plan, revision } of readPlans()) {
        for (const row of toRows(plan, revision))
          rows.push(header.map((column) => row[column] ?? defaults[column]));
      }
      return { name, columns: header.map((title) => ({ title })), rows };
    });
    return await writeWorkbook(await Promise.all(written));
  }

  /** Yields one of the tables as CSV. */
  async *toCsv(table: 'plans' | 'premiums', readPlans: ReadPlansAgain): AsyncGenerator<string> {
    const { columns, order, defaults, toRows } = table === 'plans' ? this.#plans : this.#premiums;
    const header = sortLike(order, columns);
    // Without the byte order mark, Excel reads UTF-8 as another encoding.
    yield `\uFEFF${toCsv(header)}`;
    for await (const { plan, revision } of readPlans()) {
      const rows = toRows(plan, revision).map((row) =>
        toCsv(header.map((name) => toText(row[name] ?? defaults[name]))),
      );
      yield rows.join('');
    }
  }
}
