import { equal, type JsonObject } from '../../../src/lib/json/value.ts';
import { notCovered, type Price } from '../../../src/plan/care/cost-sharing.ts';
import { assignCodes } from '../../../src/plan/care/service-codes.ts';
import {
  type Amounts,
  type BenefitDraft,
  careCosts,
  collect,
  makePlan,
  present,
} from '../../../src/plan/rates/make.ts';
import { toState } from '../../../src/plan/states.ts';
import type { Plan } from '../../../src/plan/types.ts';
import {
  readAddress,
  readAmount,
  readCovered,
  readDay,
  readLimit,
  readShare,
  readText,
  readWhole,
  readYear,
  readYesNo,
  saysNothing,
} from '../../sheets/cells.ts';
import { Row, type TableRow, textOf, type UnreadableCell } from '../../sheets/row.ts';
import { amounts, amountsPerPerson, counts, isOfPlan, sortColumns, texts, toTierColumn } from './columns.ts';

/** The rows of a benefit, of which a table usually has one. */
interface BenefitRows {
  readonly name: string;
  readonly code: string | undefined;
  readonly rows: readonly TableRow[];
}

/**
 * Converts a plan's rows, each of which may have a benefit. Returns undefined if a required value is missing.
 *
 * @param former the stored plan's rows, which supply the columns that the table lacks
 */
export function toTablePlan(
  allRows: readonly TableRow[],
  org: string,
  report: (cell: UnreadableCell) => void,
  former: readonly TableRow[] = [],
): Plan | undefined {
  const rows = allRows.filter((each) => !isShifted(each, report));
  const saysPlan = rows.some(({ cells, columns }) =>
    [...columns].some(([name, at]) => isOfPlan(name) && textOf(cells[at]) !== ''),
  );
  // If the row with the plan-level values was deleted, the blank cells in the remaining rows must not clear them.
  const own = saysPlan || former.length === 0 ? rows : rows.map(withoutPlanColumns);
  const row = new Row(own, report, former);
  const columns = sortColumns([...new Set([...rows, ...former].flatMap((each) => [...each.columns.keys()]))]);
  const id = row.require('plan', readId);
  // With an unreadable ID, these rows may belong to several plans.
  if (id === undefined) return undefined;
  const planYear = row.require('planYear', readYear);
  const planType = row.require('planType', readText);
  const validFrom = row.require('validFrom', readDay);
  const isFree = saysNothing(row.text('deductible')) && row.text('deductible') !== '';
  const deductible = isFree ? 0 : row.require('deductible', readAmount);
  const benefits = readBenefits(rows, former, columns.tiers, report);
  if (planYear === undefined || planType === undefined) return undefined;
  if (validFrom === undefined || deductible === undefined) return undefined;
  const named = (names: readonly string[], prefix: string, parse: (text: string) => string | undefined) =>
    collect(names, (name) => row.read(`${prefix} ${name}`, parse));
  const plan = makePlan(org, {
    id,
    planYear,
    planType,
    validFrom,
    validTo: row.read('validTo', readDay),
    texts: collect(texts, (name) => row.read(name, name === 'state' ? toState : readText)),
    amounts: {
      ...toAmounts(row, (name) => name),
      ...collect(amountsPerPerson, (name) => row.read(name, readAmount)),
      ...present({ copay: row.read('planCopay', readAmount) }),
      deductible,
    },
    otherTiers: columns.tiers.map((tier) => ({
      tier,
      ...toAmounts(row, (name) => toTierColumn(tier, name)),
    })),
    benefits,
    documents: named(columns.documents, 'document', readAddress),
    attributes: named(columns.attributes, 'attribute', readText),
    costs: collect(careCosts, (name) => row.read(name, readAmount)),
  });
  const ehbShare = row.read('ehbShare', readShare);
  const offeredTo = row.read('offeredTo', readBuyers);
  return { ...plan, ...present({ ehbShare, offeredTo }) };
}

export const readBuyers = (text: string): Plan['offeredTo'] =>
  (['adults', 'children'] as const).find((buyers) => buyers === text.toLowerCase());

function readCount(text: string): number | undefined {
  const count = readWhole(text);
  return count === 0 ? undefined : count;
}

/** Rejects an ID such as `1.23457E+13`, a long number whose last digits a spreadsheet has dropped. */
export const readId = (text: string): string | undefined =>
  /^\d[\d.,]*E\+\d+$/i.test(text) ? undefined : text;

function toAmounts(row: Row, toColumn: (name: string) => string): Amounts {
  return collect(amounts, (name) => row.read(toColumn(name), readAmount));
}

function readBenefits(
  rows: readonly TableRow[],
  former: readonly TableRow[],
  tiers: readonly string[],
  report: (cell: UnreadableCell) => void,
): readonly BenefitDraft[] {
  const known = groupBenefits(former, report);
  const codes = new Map(known.flatMap(({ name, code }) => (code === undefined ? [] : [[name, code]])));
  const assigned = assignCodes(groupBenefits(rows, report), codes);
  return [...assigned].flatMap(([code, { name, rows: own }]) => {
    const stored =
      known.find((benefit) => benefit.code === code) ??
      known.find((benefit) => benefit.code === undefined && benefit.name === name);
    const before = stored?.rows ?? [];
    return readBenefit(new Row(own, report, before), new Row(before, report), code, tiers);
  });
}

/** Whether a comma within a number has shifted the following cells. Reports the row if so. */
function isShifted({ cells, columns, place }: TableRow, report: (cell: UnreadableCell) => void): boolean {
  // Only CSV files have this problem.
  if (place.sheet !== undefined || place.row === 0) return false;
  const width = Math.max(...columns.values()) + 1;
  const benefit = textOf(cells[columns.get('benefit') ?? -1]);
  const isLong = cells.length > width;
  if (!isLong && !/^\d{3}(?:\.\d+)?$/.test(benefit)) return false;
  const problem = isLong
    ? `is in a row with ${cells.length} cells under ${width} columns. Put numbers such as "1,500" in quotes`
    : 'is not a name. Is it part of a number, such as "1,500" without quotes?';
  report({ ...place, column: 'benefit', value: benefit, problem });
  return true;
}

const withoutPlanColumns = (row: TableRow): TableRow => ({
  ...row,
  columns: new Map([...row.columns].filter(([name]) => !isOfPlan(name))),
});

/** Rows with the same name are one benefit, unless their codes differ. */
function groupBenefits(
  rows: readonly TableRow[],
  report: (cell: UnreadableCell) => void,
): readonly BenefitRows[] {
  const byName = new Map<string, { name: string; code: string | undefined; rows: TableRow[] }[]>();
  for (const each of rows) {
    const row = new Row([each], report);
    const name = row.read('benefit', readText) ?? '';
    const code = row.read('code', (text) => (/^[a-z0-9][a-z0-9-]{0,63}$/.test(text) ? text : undefined));
    if (name === '') {
      const [column] = ['code', 'covered', 'copay', 'coinsurance'].filter(
        (column) => row.text(column) !== '',
      );
      if (column !== undefined) row.unreadable('benefit', `is empty, but the row has a ${column}`);
      continue;
    }
    const group = byName.get(name)?.find((other) => (other.code ?? code) === (code ?? other.code));
    if (group === undefined) byName.set(name, [...(byName.get(name) ?? []), { name, code, rows: [each] }]);
    else {
      group.code ??= code;
      group.rows.push(each);
    }
  }
  return [...byName.values()].flat();
}

/** @param former the stored row, whose wording is kept if the price is the same */
function readBenefit(row: Row, former: Row, code: string, tiers: readonly string[]): BenefitDraft[] {
  const covered = row.require('covered', readCovered, 'service');
  if (covered === undefined) return [];
  const own = readTier(row, former, (member) => member);
  if (covered && own?.text === notCovered) row.unreadable('covered', 'contradicts the price "Not covered"');
  if (!covered && ((own?.copay ?? 0) > 0 || (own?.coinsurance ?? 1) < 1))
    row.unreadable('covered', `contradicts the price "${own?.text}"`);
  const otherTiers = tiers.flatMap((tier) => {
    const found = readTier(row, former, (member) => toTierColumn(tier, member));
    return found === undefined ? [] : [{ tier, ...found }];
  });
  const limit = row.read('limit', (text, notation) => {
    const [, quantity = '', unit = ''] = /^(\S+) (.+)$/.exec(text) ?? [];
    return readLimit(quantity, unit, notation);
  });
  return [
    {
      code,
      name: row.text('benefit'),
      covered,
      ...(covered && own),
      ...(covered && otherTiers.length > 0 && { otherTiers }),
      ...collect(counts, (name) => row.read(name, readCount)),
      ...present({
        limit,
        maxCoinsurance: row.read('maxCoinsurance', readAmount),
        isExcludedFromOutOfPocketLimit: row.read('isExcludedFromOutOfPocketLimit', readYesNo),
        exclusions: row.read('exclusions', readText),
        notes: row.read('notes', readText),
      }),
    },
  ];
}

function readTier(row: Row, former: Row, toColumn: (member: string) => string): Price | undefined {
  const columns = { copay: toColumn('copay'), coinsurance: toColumn('coinsurance') };
  const before = former.price(columns);
  // Unchanged cells keep the stored price without parsing, because its text may be unreadable.
  if (
    before !== undefined &&
    Object.values(columns).every(
      (column) => row.text(column) === former.text(column) && !row.isPartlyStruck(column),
    )
  )
    return before;
  const price = row.price(columns);
  // An equal price keeps its stored wording, because a spreadsheet rewrites `$30.00` as `30`.
  const hasValue = price?.copay !== undefined || price?.coinsurance !== undefined;
  const isSame = () => equal({ ...price, text: '' } as JsonObject, { ...before, text: '' } as JsonObject);
  return hasValue && before !== undefined && isSame() ? before : price;
}
