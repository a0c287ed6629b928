import { ExplainedError } from '../../lib/explained-error.ts';
import { familyTiers } from '../../plan/household.ts';
import { collect, present } from '../../plan/make.ts';
import { ageBands } from '../../plan/premium.ts';
import type { Plan, Premium } from '../../plan/types.ts';
import { readAmount, readCounty, readDay, readYear } from '../sheets/cells.ts';
import { NotationFinder } from '../sheets/notation.ts';
import { nameTable, Row, type TableRow, textOf, type UnreadableCell } from '../sheets/row.ts';
import type { Table } from '../sheets/table.ts';
import { type Cells, readRevision, rename, toRows } from './plan-rows.ts';

const ages = ageBands.map(String);

/** The columns of a table with one row for each rating area of a plan, in the order of an export. */
export const premiumColumns: readonly string[] = [
  'plan',
  'planYear',
  'ratingArea',
  'counties',
  'zipCodes',
  'validFrom',
  'validTo',
  'lastAge',
  ...ages.map((age) => `age ${age}`),
  ...ages.map((age) => `tobacco ${age}`),
  ...familyTiers,
  'revision',
];

/** Returns the rows of a plan in a table of premiums. */
export function toPremiumRows(plan: Plan, revision?: number): readonly Cells[] {
  const [{ plan: id, planYear, revision: text } = {}] = toRows(plan, revision);
  return (plan.premiums ?? []).map((premium) => {
    const { ratingArea, validFrom, validTo, lastAge } = premium;
    const { counties = [], zipCodes = {}, prices, tobaccoPrices, familyPrices } = premium;
    const parts = Object.entries(zipCodes).map(([county, codes]) => `${county}: ${codes.join(' ')}`);
    return present({
      plan: id,
      planYear,
      revision: text,
      ratingArea,
      validFrom,
      validTo,
      lastAge,
      ...familyPrices,
      counties: counties.join(' ') || undefined,
      zipCodes: parts.join('; ') || undefined,
      ...rename(prices, (age) => `age ${age}`),
      ...rename(tobaccoPrices, (age) => `tobacco ${age}`),
    });
  });
}

/** The premiums of a plan, and its cells that could not be used. */
export interface TablePremiums {
  readonly id: string;
  readonly planYear: string;
  readonly revision?: number | undefined;
  readonly premiums: Premium[];
  readonly cells: UnreadableCell[];
  /** Whether stored rates that these do not mention stay. Otherwise these replace them all. */
  readonly isPartial?: boolean;
}

/**
 * Reads tables of premiums, by plan and year. Tables of plans are left alone, and returned.
 *
 * @throws {ExplainedError} if one has a column that cannot be used: a price would be missing
 */
export async function readPremiumTables(tables: readonly Table[]) {
  const found = new Map<string, TablePremiums>();
  const others: Table[] = [];
  for (const table of tables) {
    const columns = await readColumns(table);
    if (columns === undefined) {
      others.push(table);
      continue;
    }
    const measured = [...columns].flatMap(([name, at]) => (isMeasured(name) ? [at] : []));
    const finder = new NotationFinder();
    for await (const cells of table.rows())
      for (const at of measured) if (typeof cells[at] === 'string') finder.add(cells[at]);
    const notation = finder.find();
    let row = 0;
    for await (const cells of table.rows()) {
      row++;
      if (row === 1 || cells.every((cell) => textOf(cell) === '')) continue;
      addRow(found, { cells, columns, place: { file: table.file, sheet: table.sheet, row }, notation });
    }
  }
  return { premiums: found, others };
}

/** Whether a column has prices or days, which files write in different ways. */
const isMeasured = (name: string): boolean => /^(?:age|tobacco|adult|couple|valid)/.test(name);

/** Returns the columns of a table of premiums; undefined for others. */
async function readColumns(table: Table): Promise<ReadonlyMap<string, number> | undefined> {
  for await (const cells of table.rows()) {
    const names = cells.map(textOf);
    if (!names.includes('ratingArea')) return undefined;
    const wrong = names.find(
      (name, at) => name !== '' && (!premiumColumns.includes(name) || names.indexOf(name) !== at),
    );
    if (wrong === undefined) return new Map(names.map((name, at) => [name, at]));
    throw new ExplainedError(
      `${nameTable(table)} has the column "${wrong}" twice, or it is unknown in a table with ratingArea. Delete it, ` +
        'or name it as an export does, such as "age 21".',
    );
  }
  return undefined;
}

export const toPlanKey = (id: string, planYear: string): string => JSON.stringify([id, planYear]);

function addRow(found: Map<string, TablePremiums>, cells: TableRow): void {
  const unreadable: UnreadableCell[] = [];
  const row = new Row([cells], (cell) => unreadable.push(cell));
  const [id, year] = [row.text('plan'), row.text('planYear')];
  const planYear = String(readYear(year) ?? year);
  const key = toPlanKey(id, planYear);
  const revision = row.read('revision', readRevision);
  const plan = found.get(key) ?? { id, planYear, revision, premiums: [], cells: [], isPartial: true };
  found.set(key, plan);
  const premium = readPremium(row);
  const isSame = ({ ratingArea, validFrom }: Premium) =>
    ratingArea === premium?.ratingArea && validFrom === premium.validFrom;
  if (plan.premiums.some(isSame)) row.unreadable('ratingArea', 'has two rows');
  else if (premium !== undefined) plan.premiums.push(premium);
  plan.cells.push(...unreadable.map((cell) => ({ ...cell, plan: id })));
}

const readWhole = (text: string): number | undefined => (/^\d{1,4}$/.test(text) ? Number(text) : undefined);

function readAll<Item>(
  texts: readonly string[],
  read: (text: string) => Item | undefined,
): Item[] | undefined {
  const items = texts.map(read);
  return items.includes(undefined) ? undefined : (items as Item[]);
}

function readPart(text: string): readonly [county: string, codes: string[]] | undefined {
  const [, first = '', codes = ''] = /^(\d+):((?: \d{1,5})+)$/.exec(text.trim()) ?? [];
  const county = readCounty(first);
  return county === undefined ? undefined : [county, codes.trim().split(' ')];
}

function readPremium(row: Row): Premium | undefined {
  const ratingArea = row.require('ratingArea', readWhole);
  if (ratingArea === undefined) return undefined;
  const byAge = (prefix: string) => {
    const prices = collect(ages, (age) => row.read(`${prefix} ${age}`, readAmount));
    return Object.keys(prices).length === 0 ? undefined : prices;
  };
  const familyPrices = collect(familyTiers, (name) => row.read(name, readAmount));
  const zipCodes = row.read('zipCodes', (text) => readAll(text.split(';'), readPart));
  const members = {
    counties: row.read('counties', (text) => readAll(text.split(/[ ,;]+/), readCounty)),
    zipCodes: zipCodes && Object.fromEntries(zipCodes),
    validFrom: row.read('validFrom', readDay),
    validTo: row.read('validTo', readDay),
    prices: byAge('age'),
    tobaccoPrices: byAge('tobacco'),
    lastAge: row.read('lastAge', readWhole),
    familyPrices: Object.keys(familyPrices).length === 0 ? undefined : familyPrices,
  };
  return { ratingArea, ...present(members) };
}
