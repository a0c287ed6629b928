/**
 * A plan's variants are its versions with different cost sharing, each stored under its own ID. They share their rates,
 * so a table's rates for the standard variant, 01, apply to all of them.
 */

import { splitVariant, toObjectId, variantLabels } from '../../../src/plan/id.ts';
import type { RatedPlan } from '../../../src/plan/rates/match-rates.ts';
import { areSameRates } from '../../../src/plan/rates/stated-rates.ts';
import type { Plan } from '../../../src/plan/types.ts';
import type { ReadOptions } from '../layout.ts';
import type { ChangeRates, StatedPlan } from '../stated-plan.ts';
import { type TableRates, toPlanKey } from './premium-table.ts';

/** A variant other than 01, with its rows if the table has any. */
interface Sibling {
  readonly id: string;
  readonly rates: TableRates | undefined;
}

const otherVariants = Object.keys(variantLabels)
  .filter((variant) => variant !== '01')
  .sort();

/**
 * Returns the rates of a table, with those of each variant 01 copied to the plan's other variants. Variant 01 is listed
 * last. If the import is interrupted, the next run then still sees that 01 changes, and copies its rates again.
 */
export async function shareRates(
  table: ReadonlyMap<string, TableRates>,
  options: ReadOptions,
): Promise<Map<string, TableRates>> {
  const shared = new Map<string, TableRates>();
  for (const first of table.values()) {
    const { standardId, variant } = splitVariant(first.id);
    if (variant !== '01') continue;
    const siblings = otherVariants.map((other) => {
      const id = `${standardId}-${other}`;
      return { id, rates: table.get(toPlanKey(id, first.planYear)) };
    });
    const stored = await options.readPlan?.(toObjectId(options.org, first.id, first.planYear));
    const family =
      stored === undefined ? shareNew(first, siblings) : await shareChange(first, stored, siblings, options);
    for (const rates of family) shared.set(toPlanKey(rates.id, rates.planYear), rates);
  }
  for (const [key, rates] of table) if (!shared.has(key)) shared.set(key, rates);
  return shared;
}

/** Wraps the rows of a rate table as a `StatedPlan` that has only rates. */
export function stateTableRates({ id, planYear, revision, change }: TableRates, org: string): StatedPlan {
  return { id, planYear, revision, objectId: toObjectId(org, id, planYear), rates: change };
}

function shareNew(first: TableRates, siblings: readonly Sibling[]): TableRates[] {
  // Rates in an export are not shared, because it has each variant's stored rates, even if they differ.
  if (first.revision !== undefined) return [];
  const rivals = siblings.flatMap(({ rates }) => (rates !== undefined && differs(rates, first) ? rates : []));
  if (rivals.length > 0) return refuse(first, rivals);
  // Unusable cells are reported once, for variant 01.
  const change: ChangeRates = (plan, rules) => ({ ...first.change(plan, rules), cells: [] });
  return siblings.map(({ id, rates }) => rates ?? { ...first, id, change, isOptional: true });
}

async function shareChange(
  first: TableRates,
  stored: Plan,
  siblings: readonly Sibling[],
  { org, readPlan, preview }: ReadOptions,
): Promise<TableRates[]> {
  const read = (id: string, revision?: number) => readPlan?.(toObjectId(org, id, first.planYear), revision);
  const isEdited = async (rates: TableRates) => {
    const exported = await read(rates.id, rates.revision);
    if (exported === undefined) return true;
    const { premiums, cells } = applyTo(exported, rates);
    return cells.length > 0 || !areSameRates(premiums, exported.premiums);
  };
  const premiums = (await preview?.(stateTableRates(first, org)))?.premiums;
  // Variant 01 stays as it is, and the import says why.
  if (premiums === undefined) return [];
  const isChanged = !areSameRates(premiums, stored.premiums);
  if (!isChanged && !siblings.some(({ rates }) => rates !== undefined && differs(rates, first))) return [];
  // Shares edited rates even if variant 01 already has them, since an earlier import of this file may have been
  // partial.
  const isShared = isChanged || (await isEdited(first));

  const change: ChangeRates = (plan) => ({
    premiums,
    missing: [],
    cells: [],
    notes: areSameRates(premiums, plan.premiums) ? [] : [`gets the rates of its variant ${first.id}`],
  });
  const followers: TableRates[] = [];
  const rivals: TableRates[] = [];
  for (const { id, rates } of siblings) {
    if (rates !== undefined && (await isEdited(rates))) {
      const own = await preview?.(stateTableRates(rates, org));
      if (own !== undefined && !areSameRates(own.premiums, premiums)) rivals.push(rates);
    } else if (isShared) {
      const isOptional = (await read(id)) === undefined;
      followers.push({ ...(rates ?? first), id, revision: rates?.revision, change, isOptional });
    }
  }
  return rivals.length > 0 ? refuse(first, rivals) : [...followers, first];
}

const applyTo = (plan: RatedPlan, { change }: TableRates) =>
  change(plan, { removesMissing: false, isConfirmed: true });

/** Whether the rows of two plans say different things. */
function differs(a: TableRates, b: TableRates): boolean {
  const plan = { planYear: Number(a.planYear) };
  return !areSameRates(applyTo(plan, a).premiums, applyTo(plan, b).premiums);
}

/** Rejects all rows that contradict each other. */
function refuse(first: TableRates, rivals: readonly TableRates[]): TableRates[] {
  return [...rivals, first].map((rates) => {
    const other = rates === first ? (rivals[0] ?? first) : first;
    const problem = `has different rates than ${other.id} in row ${other.place.row}, but all variants of a plan have the same rates`;
    const cell = { ...rates.place, column: 'plan', value: rates.id, plan: rates.id, problem };
    const change: ChangeRates = (plan, rules) => ({
      premiums: plan.premiums ?? [],
      missing: [],
      cells: [...rates.change(plan, rules).cells, cell],
    });
    return { ...rates, change };
  });
}
