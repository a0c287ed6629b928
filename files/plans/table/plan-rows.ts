import { type Price, writePrice } from '../../../src/plan/care/cost-sharing.ts';
import { present } from '../../../src/plan/rates/make.ts';
import type { Plan } from '../../../src/plan/types.ts';
import { writeLimit, writeNumber } from '../../sheets/cells.ts';
import type { TableRow } from '../../sheets/row.ts';
import { amounts, amountsPerPerson, counts, knownColumns, toTierColumn } from './columns.ts';

export type Cell = string | number;
/** The cells of a row by their column. */
export type Cells = Readonly<Record<string, Cell | undefined>>;

/**
 * Returns a plan's table rows, one for each benefit. Each row names its plan, so that the rows may be sorted. The first
 * row also has the plan-level values.
 *
 * @param revision the plan's revision at the time of the export
 */
export function toRows(plan: Plan, revision?: number): readonly Cells[] {
  const { planCostShares, benefits = [], documents, attributes } = plan;
  const every = toKeyCells(plan, revision);
  const own: Cells = {
    ...pick(plan, knownColumns),
    ...pick(planCostShares, [...amounts, ...amountsPerPerson]),
    planCopay: planCostShares.copay,
    ...rename(documents, (name) => `document ${name}`),
    ...rename(attributes, (name) => `attribute ${name}`),
    ...toTiers(planCostShares.otherTiers, (tier) => pick(tier, amounts)),
  };
  const [first = {}, ...others] = benefits.map(
    (benefit): Cells => ({
      benefit: benefit.name,
      code: benefit.code,
      covered: writeYesNo(benefit.covered),
      ...toPrice(benefit),
      ...toTiers(benefit.otherTiers, toPrice),
      limit: benefit.limit && writeLimit(benefit.limit),
      ...pick(benefit, [...counts, 'maxCoinsurance']),
      isExcludedFromOutOfPocketLimit: writeYesNo(benefit.isExcludedFromOutOfPocketLimit),
      exclusions: benefit.exclusions,
      notes: benefit.notes,
    }),
  );
  return [{ ...own, ...first }, ...others].map((row) => present({ ...row, ...every }));
}

/** Returns the cells that say which plan a row belongs to. */
export function toKeyCells({ _org, objectId, planYear }: Plan, revision?: number): Cells {
  return {
    // Strips the organization and the year, which `makePlan` adds again on import.
    plan: objectId.slice(_org.length + 1, -`:${planYear}`.length) || objectId,
    planYear,
    revision: revision && writeRevision(revision),
  };
}

function writeYesNo(value: boolean | undefined): string | undefined {
  if (value === undefined) return undefined;
  return value ? 'yes' : 'no';
}

/** Writes a revision as text, because Excel keeps only 15 digits of a number. */
export const writeRevision = (revision: number): string => `r${revision}`;

export function readRevision(text: string): number | undefined {
  const revision = /^r\d+$/.test(text) ? Number(text.slice(1)) : undefined;
  // Revisions are timestamps in microseconds, so a smaller number is not one.
  return revision !== undefined && revision > 1e15 && Number.isSafeInteger(revision) ? revision : undefined;
}

/** Returns the rows of a plan as if they were read from a table. */
export function toFormerRows(plan: Plan): readonly TableRow[] {
  return toRows(plan).map((row) => ({
    cells: Object.values(row).map((cell = '') =>
      typeof cell === 'number' ? { kind: 'number', text: String(cell) } : cell,
    ),
    columns: new Map(Object.keys(row).map((name, index) => [name, index])),
    place: { file: '', row: 0 },
  }));
}

function pick(members: object, names: readonly string[]): Cells {
  return Object.fromEntries(Object.entries(members).filter(([name]) => names.includes(name)));
}

/** Returns the cells under other column names. */
function rename(cells: Cells = {}, toName: (name: string) => string): Cells {
  return Object.fromEntries(Object.entries(cells).map(([name, cell]) => [toName(name), cell]));
}

function toTiers<Tier extends { readonly tier: string }>(
  tiers: readonly Tier[] = [],
  toCells: (tier: Tier) => Cells,
): Cells {
  const cells = tiers.map((tier) => rename(toCells(tier), (name) => toTierColumn(tier.tier, name)));
  return Object.assign({}, ...cells);
}

function toPrice(benefit: Price): Cells {
  const [copay, coinsurance] = writePrice(
    pick(benefit, ['copay', 'coinsurance', 'per', 'deductibleApplies', 'text']),
  );
  return { copay: copay || undefined, coinsurance: coinsurance || undefined };
}

export const toText = (cell: Cell = ''): string =>
  typeof cell === 'number' ? writeNumber(cell) : cell.replace(/\p{Surrogate}/gu, '\uFFFD');
