import type { Plan } from '../../../src/plan/types.ts';
import type { Parse } from '../../sheets/row.ts';

/** A column of a catalog knows one value of a plan. Imports and exports use the same columns. */
export interface Column<Value = unknown> {
  /** An `amount` is in dollars. All kinds but `text` depend on how a file writes numbers and dates. */
  readonly kind: 'text' | 'number' | 'date' | 'amount' | 'price';
  readonly read: Parse<Value>;
  /** What to say about a text that `read` refuses. Default: what every table says. */
  readonly problem?: string | undefined;
  /** Whether `read` returns the one spelling that filters find, which then replaces another stored one. */
  readonly correctsSpelling?: boolean;
  /** Returns the cell that an export writes. */
  show(plan: Plan): string | number | undefined;
  /** Whether the plan has a value here. Needed only where `show` may leave one out. */
  hasValue?(plan: Plan): boolean;
  /** Returns a value in words, for the review. Default: as it is. */
  describe?(value: Value): string;
  /** Sets the value of a cell with this text, or returns why that is not possible. */
  put(draft: Plan, value: Value, text: string): string | undefined;
  /** Absent if a plan needs the value. */
  remove?(draft: Plan): void;
  /** Whether `remove` would leave the plan as it is, although an export shows something. */
  hasNothingToRemove?(plan: Plan): boolean;
  /** Whether the cell says less than the plan has, so that putting its value removes something. */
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
