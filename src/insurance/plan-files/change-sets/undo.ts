/** Undoes any number of writes, such as an import, in transactions that keep a plan's variants together. */
import { groupBy } from '../../../lib/group-by.ts';
import { parseObjectId, toShownId } from '../../../plan/id.ts';
import type { components } from '../../../routes/generated/types.ts';
import { describePlace } from '../../rules/document/describe.ts';
import { stateOfPlan } from '../cms/values.ts';
import { toMarketPath, toSourceWithdrawal } from '../declarations.ts';
import { isCmsImport } from '../revisions.ts';
import { isAsBefore, type Send, toFailure, type Written } from './history.ts';
import { nameUndo, newId, newUndoId, toChangeHeaders } from './names.ts';
import { findBatch, type Step, toSteps } from './order.ts';

type Schemas = components['schemas'];

/** A plan whose variants all stay as they are. */
export interface Conflict {
  /** The `objectId` without a variant. */
  readonly plan: string;
  /** Its variants among the writes. */
  readonly objectIds: readonly string[];
  readonly reason: string;
  /** Whether newer writes of the plan were undone before this one could not be. */
  readonly isPartlyUndone: boolean;
}

/** Each `objectId` of the writes is in one of the counts, or in a conflict. */
export interface UndoResult {
  /** Had been changed. */
  readonly reverted: number;
  /** Had been deleted. */
  readonly restored: number;
  /** Had been created. */
  readonly deleted: number;
  /** Were undone already. */
  readonly unchanged: number;
  /** Not yet known, because the undo has stopped or is under way. */
  readonly left: number;
  readonly total: number;
  readonly conflicts: readonly Conflict[];
}

type Outcome = 'reverted' | 'restored' | 'deleted' | 'unchanged';

export interface UndoOptions {
  /** Only finds out what would happen. Of a plan that was written twice, it checks the newer write. */
  readonly isDryRun?: boolean;
}

/** `maxItems` of a transaction's `writes`. */
const maxWrites = 50;

export class Undo {
  /** The change set that the undo is. */
  readonly changeSet: string;
  /** The `Change-Token` that covers all writes so far. */
  token: string | undefined;
  readonly #send: Send;
  readonly #isDryRun: boolean;
  readonly #headers: Readonly<Record<string, string>>;
  /** The writes of each `objectId`, newest first. */
  readonly #writes: ReadonlyMap<string, readonly Written[]>;
  readonly #outcomes = new Map<string, Outcome>();
  readonly #changed = new Set<string>();
  readonly #conflicts = new Map<string, Conflict>();
  readonly #clearedMarkets = new Set<string>();
  #steps: Step[] | undefined;
  #batchSize = maxWrites;

  /** @param writes of one organization, such as the result of `listWrites` */
  constructor(send: Send, writes: readonly Written[], options: UndoOptions = {}) {
    const edits = writes
      .filter(({ operation }) => operation !== 'repair')
      .sort((a, b) => b.revision - a.revision);
    const { revision, statedByClient: stated } = edits[0] ?? {};
    this.changeSet = newUndoId(stated?.changeSet ?? `${revision}`);
    this.#send = send;
    this.#isDryRun = options.isDryRun ?? false;
    this.#headers = toChangeHeaders(this.changeSet, nameUndo(stated?.reason));
    this.#writes = groupBy(edits, ({ objectId }) => objectId);
  }

  /**
   * Undoes what is left. The signal ends it after the current transaction.
   *
   * @throws {ExplainedError} if the API fails. Its last transaction may be stored. To continue, call this again, or undo
   * the same writes anew.
   */
  async run(onProgress?: (result: UndoResult) => void, signal?: AbortSignal): Promise<UndoResult> {
    this.#steps ??= await this.#findSteps();
    while (this.#steps.length > 0 && !signal?.aborted) {
      const batch = findBatch(this.#steps, this.#batchSize);
      await this.#undo(batch.filter(({ plan }) => !this.#conflicts.has(plan)));
      this.#steps.splice(0, batch.length);
      onProgress?.(this.result);
    }
    return this.result;
  }

  get result(): UndoResult {
    const conflicts = [...this.#conflicts.values()];
    const kept = new Set(conflicts.flatMap(({ objectIds }) => objectIds));
    const counts = { reverted: 0, restored: 0, deleted: 0, unchanged: 0 };
    for (const outcome of this.#outcomes.values()) counts[outcome]++;
    const total = this.#writes.size;
    return { ...counts, left: total - this.#outcomes.size - kept.size, total, conflicts };
  }

  async #findSteps(): Promise<Step[]> {
    const open: Written[] = [];
    for (const [objectId, writes] of this.#writes) {
      // Once the older of two writes is undone, the API would see a conflict in the newer one.
      const older = writes.slice(1).at(-1);
      if (older !== undefined && (await isAsBefore(this.#send, older)))
        this.#outcomes.set(objectId, 'unchanged');
      else open.push(...writes);
    }
    return toSteps(open).filter(({ isFirst }) => isFirst || !this.#isDryRun);
  }

  async #undo(steps: readonly Step[]): Promise<void> {
    const writes = steps.flatMap((step) => step.writes);
    if (writes.length === 0) return;
    const response = await this.#send(
      'POST',
      `/v1/transactions?isDryRun=${this.#isDryRun}`,
      {
        updatesBenchmark: true,
        writes: writes.map(({ objectId, revision }) => ({ action: 'undo', objectId, revision })),
      },
      { ...this.#headers, 'idempotency-key': newId() },
    );
    if (response.ok) return await this.#record(writes, response);
    const { detail, faults } = await readRefusal(response, writes);
    const [only] = steps;
    if (only !== undefined && steps.length === 1) return this.#keep(only, describeFaults(faults) ?? detail);
    if (faults.length === 0) {
      this.#batchSize = Math.floor(writes.length * 0.7);
      const smaller = findBatch(steps, this.#batchSize);
      await this.#undo(smaller);
      return await this.#undo(steps.slice(smaller.length));
    }
    const isRefused = (step: Step) => faults.some(({ write }) => step.writes.includes(write));
    await this.#undo(steps.filter((step) => !isRefused(step)));
    // The others may have held an object that returns to one of these plans.
    for (const step of steps.filter(isRefused)) await this.#undo([step]);
  }

  async #record(writes: readonly Written[], response: Response): Promise<void> {
    const { items } = (await response.json()) as Schemas['TransactionResult'];
    for (const { objectId, outcome } of items) if (outcome !== 'unchanged') this.#changed.add(objectId);
    for (const write of writes) {
      const all = this.#writes.get(write.objectId) ?? [];
      if (write !== all.at(-1) && !this.#isDryRun) continue;
      const isChanged = this.#changed.has(write.objectId) || (this.#isDryRun && all.length > 1);
      this.#outcomes.set(write.objectId, isChanged ? toOutcome(all) : 'unchanged');
    }
    if (this.#isDryRun) return;
    const token = response.headers.get('change-token');
    if (Number(token) > Number(this.token ?? 0)) this.token = token ?? undefined;
    for (const write of writes) if (this.#changed.has(write.objectId)) await this.#clearSources(write);
  }

  /** The date and the landscape check that an import of CMS files declared no longer describe the plans. */
  async #clearSources(write: Written): Promise<void> {
    const id = isCmsImport(write) ? parseObjectId(write.objectId) : undefined;
    const state = id && stateOfPlan(id.id);
    if (id === undefined || state === undefined) return;
    const { market, body } = toSourceWithdrawal({ org: write._org, state, planYear: id.planYear });
    const path = toMarketPath(market);
    if (this.#clearedMarkets.has(path)) return;
    const response = await this.#send('PATCH', path, body);
    if (!response.ok) throw await toFailure(response);
    this.#clearedMarkets.add(path);
  }

  #keep(step: Step, reason: string): void {
    const { plan } = step;
    const later = this.#steps?.filter((each) => each.plan === plan) ?? [];
    const ids = new Set([step, ...later].flatMap(({ writes }) => writes.map(({ objectId }) => objectId)));
    const objectIds = [...ids].filter((id) => !this.#outcomes.has(id)).sort();
    this.#conflicts.set(plan, { plan, objectIds, reason, isPartlyUndone: !step.isFirst });
  }
}

/** @param writes of one `objectId`, newest first */
function toOutcome(writes: readonly Written[]): Outcome {
  if (writes.at(-1)?.operation === 'create') return 'deleted';
  return writes[0]?.operation === 'delete' ? 'restored' : 'reverted';
}

interface Fault {
  readonly write: Written;
  readonly detail: string;
}

/** Returns the faults of single writes, or none if the transaction is too large. Throws at any other refusal. */
async function readRefusal(response: Response, writes: readonly Written[]) {
  // A proxy may have replaced the body with anything.
  const problem = (await response
    .clone()
    .json()
    .catch(() => null)) as Partial<Schemas['Problem']> | null;
  const faults = (problem?.errors ?? []).flatMap(({ pointer = '', detail }): Fault[] => {
    const write = writes[Number(/^\/writes\/(\d+)\//.exec(pointer)?.[1])];
    return write === undefined ? [] : [{ write, detail }];
  });
  if (faults.length === 0 && response.status !== 413) throw await toFailure(response);
  return { faults, detail: problem?.detail ?? 'The plan is too large for a transaction.' };
}

function describeFaults([first, ...others]: readonly Fault[]): string | undefined {
  if (first === undefined) return undefined;
  const more = others.length === 0 ? '' : ` (and ${others.length} more)`;
  // A conflict begins with the pointer to its value.
  const detail = first.detail.replace(/^\/.*?(?= was )/, (path) => describePlace(path, new Map()));
  return `${toShownId(first.write.objectId)}: ${detail}${more}`;
}
