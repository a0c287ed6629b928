import { toObjectId } from '../plan/id.ts';
import { findCopayAfter, mergePlans } from '../plan/merge.ts';
import { mergeRates } from '../plan/merge-rates.ts';
import type { Plan, Premium } from '../plan/types.ts';
import { readYear } from './sheets/cells.ts';
import { Row, type TableRow, type UnreadableCell } from './sheets/row.ts';
import { allColumns } from './table/columns.ts';
import { readRevision, toFormerRows } from './table/plan-rows.ts';
import type { TablePremiums } from './table/premium-table.ts';
import { toTablePlan } from './table/table-plan.ts';

/** What a file says about a plan: alone, or about a stored one. */
interface Conversion {
  /** Undefined if a required value is missing. */
  readonly plan: Plan | undefined;
  /** Cells that could not be used. */
  readonly cells: readonly UnreadableCell[];
  /** Names of the stored plan's benefits and rates that the file lacks. */
  readonly missing: readonly string[];
  /** What happens to the plan beyond what its own rows say. */
  readonly notes?: readonly string[];
}

/** A plan as a file states it. */
export interface StatedPlan {
  /** Its id at the insurer. */
  readonly id: string;
  readonly planYear: string;
  readonly objectId: string;
  /** The revision of which the file is an edited copy. */
  readonly revision: number | undefined;
  /**
   * Converts the plan. What the file has no columns for, and services that it lacks, stay as in the stored plan.
   *
   * @param removesMissing whether it removes services that the file lacks
   * @param isConfirmed whether implausible values are correct. Otherwise they count as unreadable cells
   */
  convert(stored?: Plan, removesMissing?: boolean, isConfirmed?: boolean): Conversion;
}

/**
 * @param found cells of the plan that could not be used before
 * @param premiums undefined if the file says nothing about them
 */
export function statePlan(
  rows: readonly TableRow[],
  org: string,
  found: readonly UnreadableCell[] = [],
  premiums?: Plan['premiums'],
): StatedPlan {
  const stated = stateRows(rows, org, found, premiums);
  return premiums === undefined ? stated : withRateRows(stated, premiums);
}

/** States a plan whose premiums, if it has any, replace all stored ones. */
function stateRows(
  rows: readonly TableRow[],
  org: string,
  found: readonly UnreadableCell[],
  premiums: Plan['premiums'],
): StatedPlan {
  const damaged: UnreadableCell[] = [];
  const row = new Row(rows, (cell) => damaged.push(cell));
  const revision = row.read('revision', readRevision);
  const [id, year] = [row.text('plan'), row.text('planYear')];
  const planYear = String(readYear(year) ?? year);
  return {
    id,
    planYear,
    revision,
    objectId: toObjectId(org, id, planYear),
    convert(stored, removesMissing = false) {
      const cells = [...found, ...damaged.filter(({ column }) => column === 'revision')];
      const report = (cell: UnreadableCell) => cells.push({ ...cell, plan: id });
      const former = stored === undefined ? [] : toFormerRows(stored);
      const own = toTablePlan(rows, org, report, former);
      const plan = own && { ...own, ...(premiums !== undefined && { premiums }) };
      if (plan === undefined || stored === undefined) return { plan, cells, missing: [] };
      const { benefits = [] } = plan;
      const missing = (stored.benefits ?? []).filter(
        ({ code, name }) => !benefits.some((each) => each.code === code || each.name === name),
      );
      const all = [...benefits, ...(removesMissing ? [] : missing)];
      const whole = { ...plan, benefits: all.toSorted((a, b) => ((a.code ?? '') < (b.code ?? '') ? -1 : 1)) };
      // What no table can say about the stored plan stays as well.
      const said = toTablePlan(former, org, () => {}) ?? whole;
      const merged = mergePlans(said, stored, whole).plan;
      const planCostShares = { ...merged.planCostShares, copay: findCopayAfter(stored, merged) };
      return {
        cells,
        plan: { ...merged, planCostShares },
        missing: removesMissing ? [] : missing.map(({ name }) => name),
      };
    },
  };
}

/** States a plan of a file that always has all columns. */
export function stateWholePlan(found: {
  readonly org: string;
  readonly id: string;
  readonly planYear: string;
  /** Undefined if a required value is missing. */
  readonly plan: Plan | undefined;
  /** Whether the files say which benefits the plan has. */
  readonly hasBenefits: boolean;
  readonly cells: readonly UnreadableCell[];
}): StatedPlan {
  const { org, id, planYear, plan, hasBenefits, cells } = found;
  return {
    id,
    planYear,
    revision: undefined,
    objectId: toObjectId(org, id, planYear),
    convert(stored, removesMissing) {
      if (plan === undefined || stored === undefined) return { plan, cells, missing: [] };
      const stated = stateRows(toFormerRows(plan, allColumns), org, cells, plan.premiums);
      return hasBenefits
        ? stated.convert(stored, removesMissing)
        : { ...stated.convert(stored), missing: [] };
    },
  };
}

/** Adds the rows of a rate table to a stated plan. Stored rates that they do not mention stay. */
function withRateRows(stated: StatedPlan, rows: readonly Premium[]): StatedPlan {
  return {
    ...stated,
    convert(stored, removesMissing = false) {
      const conversion = stated.convert(stored, removesMissing);
      if (conversion.plan === undefined || stored?.premiums === undefined) return conversion;
      const { premiums, missing } = mergeRates(stored.premiums, rows, removesMissing);
      return {
        ...conversion,
        plan: { ...conversion.plan, premiums },
        missing: [...conversion.missing, ...missing],
      };
    },
  };
}

/** States only the premiums of a plan, which must be stored already. */
export function statePremiums(objectId: string, found: TablePremiums): StatedPlan {
  const { id, planYear, revision, premiums, cells } = found;
  const stated: StatedPlan = {
    id,
    planYear,
    objectId,
    revision,
    convert: (stored) => ({ cells, missing: [], plan: stored && { ...stored, premiums } }),
  };
  return found.isPartial ? withRateRows(stated, premiums) : stated;
}
