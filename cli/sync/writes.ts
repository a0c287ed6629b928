/** The writes of a sync, which wait in memory until the whole file has been checked. */

import type { Decision } from '../../files/plans/decision.ts';
import { toPlanId } from '../../files/plans/whole-plan.ts';
import { Batcher, type Unit } from '../../files/writes/batcher.ts';
import type { Send } from '../../files/writes/send.ts';
import { type Fault, type Item, type Terms, toWrite } from '../../files/writes/transact.ts';
import { getOrAdd } from '../../src/lib/get-or-add.ts';
import { pack, unpack } from '../packed.ts';

interface PackedWrite {
  readonly objectId: string;
  /** The length of its JSON. */
  readonly length: number;
  readonly bytes: Uint8Array;
}

export class Writes {
  /** By `toPlanId`, because a plan's variants belong in one transaction. They are sent in this order. */
  readonly #plans = new Map<string, PackedWrite[]>();

  get isEmpty(): boolean {
    return this.#plans.size === 0;
  }

  add(decision: Decision): void {
    const text = JSON.stringify(toWrite(decision));
    const write = { objectId: decision.objectId, length: text.length, bytes: pack(text) };
    getOrAdd(this.#plans, toPlanId(decision), () => []).push(write);
  }

  /** Sends all writes as dry runs, and returns why the API would refuse any of them. */
  async tryOut(send: Send, onItem?: (item: Item) => void): Promise<string[]> {
    const refusals: string[] = [];
    for await (const { items, faults } of this.#send(send, { isDryRun: true, headers: {} })) {
      refusals.push(...faults.map(describeFault));
      for (const item of items) onItem?.(item);
    }
    return refusals;
  }

  /** Commits the writes until the API refuses one, and returns why it has. */
  async commit(send: Send, headers: Terms['headers'], onItem: (item: Item) => void): Promise<string[]> {
    for await (const { items, faults } of this.#send(send, { headers })) {
      if (faults.length > 0) return faults.map(describeFault);
      items.forEach(onItem);
    }
    return [];
  }

  /** Yields the result of each transaction. */
  async *#send(send: Send, terms: Omit<Terms, 'updatesBenchmark'>) {
    const batcher = new Batcher();
    const open = new Set([...this.#plans.values()].map(toUnit));
    while (open.size > 0) {
      const { ended, items } = await batcher.commit(send, batcher.take(open), {
        ...terms,
        updatesBenchmark: true,
      });
      for (const unit of ended.keys()) open.delete(unit);
      yield { items, faults: [...ended.values()].flat() };
    }
  }
}

const toUnit = (variants: readonly PackedWrite[]): Unit => ({
  objectIds: variants.map(({ objectId }) => objectId),
  length: variants.reduce((sum, { length }) => sum + length, 0),
  read: async () => variants.map(({ bytes }) => JSON.parse(unpack(bytes))),
});

/** No transaction can move an ID from one plan to another, so no dry run could check such a sync. */
const cannotMove = '. A sync cannot move an ID. Use another, or first remove it from that plan.';

const describeFault = ({ objectId, detail, owner }: Fault): string =>
  `${objectId}: ${detail}${owner === undefined ? '' : cannotMove}`;
