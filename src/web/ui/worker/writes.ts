/** Applies a review as one change set, in transactions that keep a plan's variants together, and undoes it. */

import { describeConflict } from '../../../insurance/plan-files/change-sets/describe.ts';
import { listWrites, type Send, toFailure } from '../../../insurance/plan-files/change-sets/history.ts';
import { newId, toChangeHeaders } from '../../../insurance/plan-files/change-sets/names.ts';
import { Undo, type UndoResult } from '../../../insurance/plan-files/change-sets/undo.ts';
import { type Declaration, settle, toMarketPath } from '../../../insurance/plan-files/declarations.ts';
import type { PlanWrites } from '../../../insurance/plan-files/review/review.ts';
import { toShownId } from '../../../plan/id.ts';
import type { components } from '../../../routes/generated/types.ts';

type Schemas = components['schemas'];

/** How many plans were written or undone, each in all its variants. */
export interface Saved {
  readonly saved: number;
  readonly refused: readonly { readonly objectId: string; readonly name: string; readonly reason: string }[];
  /** Not tried, or without an answer. */
  readonly left: number;
  /** Whether the markets are declared, too. */
  readonly isComplete: boolean;
}

/** What is sent about markets before the plans, and after them. */
export interface MarketWrites {
  readonly before: Declaration[];
  readonly after: Declaration[];
}

export interface Progress {
  readonly onProgress: (plans: number) => void;
  /** Stops after the current transaction. */
  readonly signal: AbortSignal;
}

/** A transaction that is sent again has the same key, and so applies once. */
interface Batch {
  readonly key: string;
  readonly plans: readonly PlanWrites[];
}

/** Half the size that the API takes, so that few transactions exceed its limit on objects. */
const maxBatch = { writes: 50, length: 1_000_000 };

const toBatch = (plans: readonly PlanWrites[]): Batch[] =>
  plans.length === 0 ? [] : [{ key: newId(), plans }];

function toBatches(plans: readonly PlanWrites[]): Batch[] {
  const groups: PlanWrites[][] = [];
  let [writes, length] = [0, 0];
  for (const plan of plans) {
    const open = groups.at(-1);
    [writes, length] = [writes + plan.objectIds.length, length + plan.length];
    if (open?.[0]?.org === plan.org && writes <= maxBatch.writes && length <= maxBatch.length)
      open.push(plan);
    else {
      groups.push([plan]);
      [writes, length] = [plan.objectIds.length, plan.length];
    }
  }
  return groups.flatMap(toBatch);
}

/** After an error or a stop, `apply` and `undo` continue when they are called again. */
export class Import {
  readonly #changeSet = newId();
  readonly #plans: readonly PlanWrites[];
  readonly #markets: { readonly apply: MarketWrites; readonly undo: MarketWrites };
  readonly #batches: Batch[];
  readonly #refused = new Map<PlanWrites, string>();
  #saved = 0;
  #isUndoing = false;
  /** Undefined until the change set is read. */
  #undo: Undo | undefined;
  /** The plans that the change set has. */
  #written: readonly PlanWrites[] | undefined;

  constructor(
    plans: readonly PlanWrites[],
    markets: { readonly apply: MarketWrites; readonly undo: MarketWrites },
  ) {
    this.#plans = plans;
    this.#markets = markets;
    this.#batches = toBatches(plans);
  }

  async apply(send: Send, name: string, { onProgress, signal }: Progress): Promise<void> {
    await declare(send, this.#markets.apply.before, []);
    for (let [batch] = this.#batches; batch !== undefined; [batch] = this.#batches) {
      if (signal.aborted) return;
      this.#batches.splice(0, 1, ...(await this.#write(send, name, batch)));
      onProgress(this.#saved);
    }
    const refusedIds = [...this.#refused.keys()].flatMap(({ objectIds }) => objectIds);
    await declare(send, this.#markets.apply.after, refusedIds);
  }

  /** Returns what to send instead, if the transaction is refused. */
  async #write(send: Send, name: string, { key, plans }: Batch): Promise<Batch[]> {
    const writes = (await Promise.all(plans.map(({ read }) => read()))).flat();
    const headers = {
      ...toChangeHeaders(this.#changeSet, name),
      'idempotency-key': key,
      // The last one waits for indexing, so that the next search finds the changes.
      prefer: this.#batches.length > 1 ? 'handling=strict' : 'handling=strict, wait=5',
    };
    const response = await send('POST', '/v1/transactions', { updatesBenchmark: true, writes }, headers);
    if (response.ok) {
      this.#saved += plans.length;
      return [];
    }
    const failure = await toFailure(response.clone());
    // A proxy may have replaced the body with anything.
    const problem = (await response.json().catch(() => null)) as Partial<Schemas['Problem']> | null;
    for (const { pointer = '', detail } of problem?.errors ?? []) {
      const [, at, place = ''] = /^\/writes\/(\d+)(\/.*)/.exec(pointer) ?? [];
      const objectId = writes[Number(at)]?.objectId ?? '';
      const plan = plans.find(({ objectIds }) => objectIds.includes(objectId));
      if (plan !== undefined && !this.#refused.has(plan))
        this.#refused.set(plan, explain(objectId, place, detail));
    }
    const others = plans.filter((plan) => !this.#refused.has(plan));
    if (others.length < plans.length) return toBatch(others);
    if (response.status !== 413) throw failure;
    const half = Math.floor(plans.length / 2);
    if (half > 0) return [...toBatch(plans.slice(0, half)), ...toBatch(plans.slice(half))];
    for (const plan of plans) this.#refused.set(plan, failure.message);
    return [];
  }

  async undo(send: Send, { onProgress, signal }: Progress): Promise<void> {
    this.#isUndoing = true;
    if (this.#undo === undefined) {
      const writes = this.#saved === 0 ? [] : await listWrites(send, { changeSet: this.#changeSet });
      const objectIds = new Set(writes.map(({ objectId }) => objectId));
      this.#written = this.#plans.filter((plan) => plan.objectIds.some((id) => objectIds.has(id)));
      this.#undo = new Undo(send, writes);
    }
    await declare(send, this.#markets.undo.before, []);
    const { left, conflicts } = await this.#undo.run(() => onProgress(this.result.saved), signal);
    if (left > 0) return;
    await declare(
      send,
      this.#markets.undo.after,
      conflicts.flatMap(({ objectIds }) => objectIds),
    );
  }

  get result(): Saved {
    if (this.#isUndoing) return this.#describeUndo(this.#undo?.result);
    const refused = [...this.#refused].map(([plan, reason]) => toRefused(plan, reason));
    const left = this.#plans.length - this.#saved - refused.length;
    return { saved: this.#saved, refused, left, isComplete: left + this.#markets.apply.after.length === 0 };
  }

  #describeUndo(result: UndoResult | undefined): Saved {
    const plans = this.#written;
    if (result === undefined || plans === undefined)
      return { saved: 0, refused: [], left: this.#saved, isComplete: false };
    const refused = result.conflicts.flatMap((conflict) =>
      plans
        .filter(({ objectIds }) => objectIds.some((id) => conflict.objectIds.includes(id)))
        .map((plan) => toRefused(plan, describeConflict(conflict))),
    );
    // The undo counts variants. It takes the newest plans first, so the oldest are left.
    let left = 0;
    for (let variants = 0; variants < result.left; left++) variants += plans[left]?.objectIds.length ?? 1;
    const isComplete = left + this.#markets.undo.after.length === 0;
    return { saved: plans.length - refused.length - left, refused, left, isComplete };
  }
}

const toRefused = ({ name, objectIds: [objectId = ''] }: PlanWrites, reason: string) => ({
  objectId,
  name,
  reason,
});

/** @param place of the fault within a write */
function explain(objectId: string, place: string, detail: string): string {
  if (place === '/revision')
    return 'Someone changed it in the meantime, so their version was kept in all variants.';
  const property = /^\/plan\/(.+)/.exec(place)?.[1];
  return `${toShownId(objectId)}: ${property === undefined ? detail : `${property} ${detail}.`}`;
}

/** Removes each declaration that was sent, so that the rest can follow after a failure. */
async function declare(send: Send, queue: Declaration[], refusedIds: readonly string[]): Promise<void> {
  for (const declaration of [...queue]) {
    const { market, body } = settle(declaration, refusedIds);
    const response = await send('PATCH', toMarketPath(market), body);
    if (!response.ok) throw await toFailure(response);
    queue.shift();
  }
}
