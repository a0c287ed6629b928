import { toObjectId } from '../plan/id.ts';
import { doubtDeductible } from '../plan/implausible.ts';
import { findCopayAfter, mergePlans } from '../plan/merge.ts';
import { mergeRates, nameRates, type RatedPlan } from '../plan/merge-rates.ts';
import { type MergeRules, type RateFault, toStatedRates } from '../plan/stated-rates.ts';
import type { Plan, Premium } from '../plan/types.ts';
import { readYear } from './sheets/cells.ts';
import { type Place, Row, type TableRow, textOf, type UnreadableCell } from './sheets/row.ts';
import { allColumns } from './table/columns.ts';
import { readRevision, toFormerRows } from './table/plan-rows.ts';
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

/** Returns a plan's rates after an import. */
export type ChangeRates = (
  plan: RatedPlan,
  rules: MergeRules,
) => Omit<Conversion, 'plan'> & { readonly premiums: Premium[] };

/** States a plan by its rows in a plan table. */
export function statePlan(rows: readonly TableRow[], org: string): StatedPlan {
  const findPlace = (column: string) =>
    (rows.find(({ cells, columns }) => textOf(cells[columns.get(column) ?? -1]) !== '') ?? rows[0])?.place;
  return withPlausibleCosts(stateRows(rows, org, []), findPlace);
}

/** @param found cells of the plan that could not be used before */
function stateRows(rows: readonly TableRow[], org: string, found: readonly UnreadableCell[]): StatedPlan {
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
      const plan = toTablePlan(rows, org, report, former);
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
  readonly place?: Place | undefined;
}): StatedPlan {
  const { org, id, planYear, hasBenefits, cells, place = cmsFiles } = found;
  const stated: StatedPlan = {
    id,
    planYear,
    revision: undefined,
    objectId: toObjectId(org, id, planYear),
    convert(stored, removesMissing) {
      if (found.plan === undefined) return { plan: undefined, cells, missing: [] };
      const { premiums: _, ...plan } = found.plan;
      if (stored === undefined) return { plan, cells, missing: [] };
      const rows = stateRows(toFormerRows(plan, allColumns), org, cells);
      return hasBenefits ? rows.convert(stored, removesMissing) : { ...rows.convert(stored), missing: [] };
    },
  };
  const checked = withPlausibleCosts(stated, () => place);
  const premiums = found.plan?.premiums;
  return premiums === undefined ? checked : withRates(checked, changeTo(premiums, id, place));
}

/** States complete premiums of a plan, which must be stored already. */
export function statePremiums(
  objectId: string,
  found: {
    readonly id: string;
    readonly planYear: string;
    readonly revision?: number | undefined;
    readonly premiums: readonly Premium[];
    readonly cells: readonly UnreadableCell[];
    readonly place?: Place | undefined;
  },
): StatedPlan {
  const { id, planYear, revision, premiums, cells, place = cmsFiles } = found;
  return stateRatesOnly({ id, planYear, objectId, revision }, changeTo(premiums, id, place), cells);
}

/** States only the rates of a plan, which must be stored already. */
export function stateRatesOnly(
  names: Omit<StatedPlan, 'convert'>,
  change: ChangeRates,
  cells: readonly UnreadableCell[] = [],
): StatedPlan {
  return withRates({ ...names, convert: (stored) => ({ plan: stored, cells, missing: [] }) }, change);
}

/** Adds rates to a stated plan. */
export function withRates(stated: StatedPlan, change: ChangeRates): StatedPlan {
  return {
    ...stated,
    convert(stored, removesMissing = false, isConfirmed = false) {
      const { plan, cells, missing } = stated.convert(stored, removesMissing, isConfirmed);
      if (plan === undefined) return { plan, cells, missing };
      const { premiums, ...rates } = change(plan, { removesMissing, isConfirmed });
      const hasRates = premiums.length > 0 || plan.premiums !== undefined;
      return {
        plan: hasRates ? { ...plan, premiums } : plan,
        cells: [...cells, ...rates.cells],
        missing: [...missing, ...rates.missing],
        notes: rates.notes ?? [],
      };
    },
  };
}

/** Stands for a place that is not known. */
const cmsFiles: Place = { file: 'CMS files', row: 0 };

function changeTo(premiums: readonly Premium[], id: string, place: Place): ChangeRates {
  return (plan, rules) => {
    // Most plans of a large import are new and have one period, which leaves nothing to merge.
    const hasPeriods = new Set(premiums.map(({ ratingArea }) => ratingArea)).size < premiums.length;
    if (plan.premiums === undefined && !hasPeriods)
      return { premiums: [...premiums], missing: [], cells: [] };
    const { faults, ...merged } = mergeRates(plan, premiums.map(toStatedRates), rules);
    // A jump concerns every age, so the first one stands for its rating area.
    const firsts = faults.filter(({ rates }, at) => rates !== faults[at - 1]?.rates);
    const cells = firsts.map(({ rates, ...fault }) =>
      toFaultCell(place, id, { ...fault, column: `${nameRates(rates)}, ${fault.column}` }),
    );
    return { ...merged, cells };
  };
}

export function toFaultCell(place: Place, plan: string, fault: RateFault): UnreadableCell {
  const { column, value, problem, isImplausible } = fault;
  if (isImplausible === undefined) return { ...place, column, value, plan, problem };
  return { ...place, column, value, plan, problem: `${problem}. Correct or confirm it`, isImplausible };
}

/** Treats a deductible above its out-of-pocket maximum as unreadable: there is no plan without it. */
function withPlausibleCosts(
  stated: StatedPlan,
  findPlace: (column: string) => Place | undefined,
): StatedPlan {
  return {
    ...stated,
    convert(stored, removesMissing, isConfirmed) {
      const conversion = stated.convert(stored, removesMissing, isConfirmed);
      const { plan } = conversion;
      if (plan === undefined || isConfirmed) return conversion;
      const doubts = (['deductible', 'familyDeductible'] as const).flatMap((column) => {
        const problem = doubtDeductible(column, plan, stored);
        const place = findPlace(column);
        if (problem === undefined || place === undefined) return [];
        return toFaultCell(place, stated.id, {
          column,
          value: String(plan.planCostShares[column]),
          problem,
          isImplausible: true,
        });
      });
      if (doubts.length === 0) return conversion;
      return { plan: undefined, cells: [...conversion.cells, ...doubts], missing: [] };
    },
  };
}
