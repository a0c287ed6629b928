/** Counts what an undo does, from the answers to its transactions. */
import type { Item } from '../writes/transact.ts';

/**
 * A plan that cannot be undone. All its variants stay as they are. Variants are the versions of a plan, such as on and
 * off the exchange, each with its own `objectId`.
 */
export interface Conflict {
  /** The `objectId` without the variant: `acme:99901TX0010003:2027` for `acme:99901TX0010003-01:2027`. */
  readonly plan: string;
  /** The IDs of the plan's variants that the change wrote, except those that this undo has already changed. */
  readonly objectIds: readonly string[];
  readonly reason: string;
  /** Whether this undo or an earlier one has already changed the plan, or a plan that must be undone with it. */
  readonly isPartlyUndone: boolean;
}

/** Each `objectId` of the writes is in one of the counts, or in a conflict. */
export interface UndoResult {
  /** The number of changed plans that were reverted. */
  readonly reverted: number;
  /** The number of deleted plans that were restored. */
  readonly restored: number;
  /** The number of created plans that were deleted. */
  readonly deleted: number;
  /** The number of plans that were already undone. */
  readonly unchanged: number;
  /** The number of plans without an outcome yet, because the undo has stopped or is under way. */
  readonly left: number;
  readonly total: number;
  readonly conflicts: readonly Conflict[];
}

export class Tally {
  /** For each `objectId` that the undo has written, whether the plan existed before the undo and exists now. */
  readonly #changes = new Map<string, { readonly existed: boolean; readonly exists: boolean }>();
  readonly #ended = new Set<string>();
  readonly #conflicts = new Map<string, Conflict>();
  readonly #total: number;

  constructor(total: number) {
    this.#total = total;
  }

  add({ objectId, outcome }: Pick<Item, 'objectId' | 'outcome'>): void {
    if (outcome === 'unchanged') return;
    const existed = this.#changes.get(objectId)?.existed ?? outcome !== 'created';
    this.#changes.set(objectId, { existed, exists: outcome !== 'deleted' });
  }

  hasChanged(objectId: string): boolean {
    return this.#changes.has(objectId);
  }

  end(objectId: string): void {
    this.#ended.add(objectId);
  }

  keep(conflict: Conflict): void {
    this.#conflicts.set(conflict.plan, conflict);
  }

  /** Discards the result for a plan, so that it can be checked again together with other plans. */
  forget(plan: string, objectId: string): void {
    this.#conflicts.delete(plan);
    this.#changes.delete(objectId);
    this.#ended.delete(objectId);
  }

  get result(): UndoResult {
    const conflicts = [...this.#conflicts.values()].sort((a, b) => (a.plan < b.plan ? -1 : 1));
    const kept = new Set(conflicts.flatMap(({ objectIds }) => objectIds));
    const counts = { reverted: 0, restored: 0, deleted: 0, unchanged: 0 };
    for (const objectId of this.#ended) {
      if (kept.has(objectId)) continue;
      const { existed, exists } = this.#changes.get(objectId) ?? {};
      if (existed) counts[exists ? 'reverted' : 'deleted']++;
      else counts[exists ? 'restored' : 'unchanged']++;
    }
    return { ...counts, left: this.#total - this.#ended.size, total: this.#total, conflicts };
  }
}
