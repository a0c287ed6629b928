import type { PlanCard } from '../plan/rating/rate-card.ts';

/** The plan cards of an organization's markets. A plan has one card, however many counties use it. */
export class SharedCards {
  readonly #cards = new Map<string, { readonly card: PlanCard; users: number }>();
  bytes = 0;

  get(id: string): PlanCard | undefined {
    return this.#cards.get(id)?.card;
  }

  /** Adds a user. The card replaces an earlier one of its plan. */
  use(card: PlanCard): void {
    const before = this.#cards.get(card.objectId);
    this.#cards.set(card.objectId, { card, users: (before?.users ?? 0) + 1 });
    this.bytes += card.bytes - (before?.card.bytes ?? 0);
  }

  release(id: string): void {
    const shared = this.#cards.get(id);
    if (shared === undefined) return;
    shared.users -= 1;
    if (shared.users > 0) return;
    this.#cards.delete(id);
    this.bytes -= shared.card.bytes;
  }
}
