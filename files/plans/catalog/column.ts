import type { Plan } from '../../../src/plan/types.ts';
import type { Parse } from '../../sheets/row.ts';

/** Reads and writes one value of a plan in a catalog (a table with one row per plan), for both imports and exports. */
export interface Column<Value = unknown> {
  /** An `amount` is in dollars. All kinds but `text` depend on how a file writes numbers and dates. */
  readonly kind: 'text' | 'number' | 'date' | 'amount' | 'price';
  readonly read: Parse<Value>;
  /** The message for a text that `read` refuses. Default: the general message about unreadable cells. */
  readonly problem?: string | undefined;
  /** Whether `read` returns the canonical spelling that filters need, which then replaces any other stored spelling. */
  readonly correctsSpelling?: boolean;
  /** Returns the cell that an export writes. */
  show(plan: Plan): string | number | undefined;
  /** Whether the plan has a value here. Needed only where `show` may leave one out. */
  hasValue?(plan: Plan): boolean;
  /** Formats a value for the review of columns. By default, the value is shown unformatted. */
  describe?(value: Value): string;
  /** Sets `value` in the draft. Returns an error message if that is not possible. */
  put(draft: Plan, value: Value): string | undefined;
  /** Absent if the value is required. */
  remove?(draft: Plan): void;
  /** Whether `remove` would leave the plan as it is, although an export shows something. */
  hasNothingToRemove?(plan: Plan): boolean;
  /** Whether `put` would lose stored detail, as when `Covered` replaces a price. */
  saysLess?(plan: Plan, value: Value): boolean;
  /** Whether the stored value has another type than the column, so that even the same text changes it. */
  hasOtherType?(plan: Plan): boolean;
}

/** Sets a property, or deletes it if the value is undefined. */
export function setProperty(owner: object, name: string, value: unknown): undefined {
  if (value === undefined) Reflect.deleteProperty(owner, name);
  else Reflect.set(owner, name, value);
}

interface Tiered<Tier> {
  otherTiers?: Tier[];
}

export const findTier = <Tier extends { tier: string }>(owner: Tiered<Tier> | undefined, name: string) =>
  owner?.otherTiers?.find(({ tier }) => tier === name);

/** Returns a network tier, which is added if it is missing. */
export function openTier(owner: Tiered<{ tier: string }>, name: string): { tier: string } {
  const found = findTier(owner, name);
  if (found !== undefined) return found;
  const added = { tier: name };
  owner.otherTiers = [...(owner.otherTiers ?? []), added];
  return added;
}

export function removeTier(owner: Tiered<{ tier: string }>, name: string): void {
  const removed = findTier(owner, name);
  const others = owner.otherTiers?.filter((tier) => tier !== removed);
  setProperty(owner, 'otherTiers', others?.length ? others : undefined);
}
