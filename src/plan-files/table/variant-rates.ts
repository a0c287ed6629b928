/** All variants of a plan have the same rates (45 CFR 156.420), so what a table changes for variant 01 holds for all. */
import { canonical } from '../../json/canonical.ts';
import { splitVariant, toObjectId, variantLabels } from '../../plan/id.ts';
import { mergePlans } from '../../plan/merge.ts';
import type { RatedPlan } from '../../plan/merge-rates.ts';
import { type MergeRules, toStatedRates } from '../../plan/stated-rates.ts';
import type { Plan, Premium } from '../../plan/types.ts';
import type { ReadOptions } from '../layout.ts';
import type { UnreadableCell } from '../sheets/row.ts';
import type { ChangeRates } from '../stated-plan.ts';
import { type TableRates, toPlanKey } from './premium-table.ts';

/** A plan's rows in the table, and the stored plan that they are edits of. */
interface Member {
  readonly id: string;
  readonly rates: TableRates | undefined;
  readonly base: Plan | undefined;
}

/** The most that an import may be told to accept, and so the most that it may change. */
const anyChange: MergeRules = { removesMissing: true, isConfirmed: true };

const isSame = (a: readonly Premium[] = [], b: readonly Premium[] = []): boolean =>
  canonical(a) === canonical(b);

/**
 * Returns the rates of a table, with those of each variant 01 passed on to its other variants: those that are stored,
 * and new ones in the plan table. Variant 01 follows the others, so that an interrupted import
 * still finds its change.
 */
export async function shareRates(
  table: ReadonlyMap<string, TableRates>,
  { org, readPlan }: ReadOptions,
): Promise<Map<string, TableRates>> {
  const shared = new Map<string, TableRates>();
  for (const [key, first] of table) {
    const { standardId, variant } = splitVariant(first.id);
    if (variant !== '01') continue;
    const read = async (id: string): Promise<Member> => {
      const rates = table.get(toPlanKey(id, first.planYear));
      return { id, rates, base: await readPlan?.(toObjectId(org, id, first.planYear), rates?.revision) };
    };
    const { base } = await read(first.id);
    // A new plan has nothing to change, but an export shows that the plan is not new.
    if (
      base === undefined
        ? first.revision !== undefined
        : isSame(first.change(base, anyChange).premiums, base.premiums)
    )
      continue;
    const newest = base && (await readPlan?.(base.objectId));
    const others = Object.keys(variantLabels).filter((other) => other !== '01');
    const all = await Promise.all(others.sort().map((other) => read(`${standardId}-${other}`)));
    // The rows of a plan that is not stored may be only a part of its rates.
    const members = all.filter((member) => base !== undefined || member.base === undefined);
    const change = shareChange(first, { base, newest }, members);
    for (const { id, rates, base: stored } of members) {
      const own = rates ?? { ...first, id, revision: undefined, isOptional: stored === undefined };
      shared.set(toPlanKey(id, first.planYear), { ...own, change: change(rates) });
    }
    shared.set(key, { ...first, change: change(first) });
  }
  for (const [key, rates] of table) if (!shared.has(key)) shared.set(key, rates);
  return shared;
}

/** Returns how the rates of each variant change. None does if the rows of two contradict each other. */
function shareChange(
  first: TableRates,
  { base, newest }: { readonly base: Plan | undefined; readonly newest: Plan | undefined },
  members: readonly Member[],
): (own: TableRates | undefined) => ChangeRates {
  const withoutRates = ({ premiums: _, ...plan }: RatedPlan): RatedPlan => plan;
  return (own) => (plan, rules) => {
    const start = base ?? withoutRates(plan);
    const changed = first.change(start, rules);
    const ownChange = own?.change(plan, rules) ?? { premiums: plan.premiums ?? [], missing: [], cells: [] };
    const isUsable = changed.cells.length === 0 && !isSame(changed.premiums, base?.premiums);
    if (!isUsable || ownChange.cells.length > 0) return ownChange;
    const rivals = members.flatMap(({ rates, base: stored }) => {
      if (rates === undefined) return [];
      const { premiums } = rates.change(stored ?? withoutRates(start), rules);
      const agrees = isSame(premiums, stored?.premiums) || hasSameRates(premiums, changed.premiums);
      return agrees ? [] : [rates];
    });
    const [rival] = rivals;
    if (rival !== undefined) {
      if (own === undefined || (own !== first && !rivals.includes(own))) return ownChange;
      const cell = toContradiction(own, own === first ? rival : first);
      return { premiums: plan.premiums ?? [], missing: [], cells: [...ownChange.cells, cell] };
    }
    if (own === first || (own !== undefined && base === undefined)) return ownChange;
    // Others may have changed variant 01 since the export.
    const { premiums = [] } =
      base && newest ? mergePlans(base, { ...base, premiums: changed.premiums }, newest).plan : changed;
    const notes = isSame(premiums, plan.premiums) ? [] : [`gets the rates of its variant ${first.id}`];
    return { premiums, missing: [], cells: ownChange.cells, notes };
  };
}

/** Compares the rate of every age, however it is stored. */
const hasSameRates = (a: readonly Premium[], b: readonly Premium[]): boolean =>
  canonical(a.map(toStatedRates)) === canonical(b.map(toStatedRates));

function toContradiction({ id, place }: TableRates, other: TableRates): UnreadableCell {
  const problem = `has other rates than ${other.id} in row ${other.place.row}, but the variants of a plan share theirs`;
  return { ...place, column: 'plan', value: id, plan: id, problem };
}
