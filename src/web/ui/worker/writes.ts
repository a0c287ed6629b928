import type { Plan } from '../../../plan/types.ts';
import { type Declaration, settle } from '../../../plan-files/declarations.ts';
import type { components } from '../../../routes/generated/types.ts';
import { type FilesApi, toRevision } from './api.ts';

/** A plan to write, and what it replaces. */
export interface Write {
  readonly objectId: string;
  readonly label: string;
  /** The revision that it replaces; 0 if the plan must be new. */
  readonly revision: number;
  /** Undefined to delete the plan. */
  readonly plan: Plan | undefined;
  readonly former: Plan | undefined;
}

/** What was written, and what was not. */
export interface Saved {
  readonly saved: number;
  readonly refused: readonly { readonly label: string; readonly reason: string }[];
  /** How many plans were not tried, because the user stopped the save. */
  readonly left: number;
  /** Whether the markets are declared, too. */
  readonly isComplete: boolean;
}

/** What is sent about markets before the plans, and after them. */
export interface MarketWrites {
  readonly before: readonly Declaration[];
  readonly after: readonly Declaration[];
}

/** Less than the API processes at a time, because the answers are read only after a whole batch was sent. */
const maxBatch = { writes: 100, length: 1_000_000 };

/** Writes that wait in batches. These are blobs, which a browser may keep on the disk. */
export class Writes {
  readonly #batches: Blob[] = [];
  #open: string[] = [];
  #length = 0;
  /** What the history gives as the reason for them. */
  readonly reason: string | undefined;
  count = 0;

  constructor(reason?: string) {
    this.reason = reason;
  }

  add(write: Write): void {
    const text = JSON.stringify(write);
    if (this.#open.length === maxBatch.writes || this.#length + text.length > maxBatch.length) this.#close();
    this.#open.push(text);
    this.#length += text.length;
    this.count++;
  }

  #close(): void {
    if (this.#open.length > 0) this.#batches.push(new Blob([this.#open.join('\n')]));
    this.#open = [];
    this.#length = 0;
  }

  /** Returns the first batch. It stays until `remove`, so that it can be sent again. */
  async first(): Promise<readonly Write[]> {
    this.#close();
    const text = await this.#batches[0]?.text();
    return text === undefined ? [] : text.split('\n').map((line) => JSON.parse(line) as Write);
  }

  remove(): void {
    this.#batches.shift();
  }
}

/** Writes plans to the API, and collects the writes that undo that. */
export class Saving {
  readonly #api: FilesApi;
  readonly #writes: Writes;
  readonly #isStrict: boolean;
  readonly #before: Declaration[];
  readonly #after: Declaration[];
  readonly #refused: Saved['refused'][number][] = [];
  readonly #refusedIds: string[] = [];
  readonly undo: Writes;
  #saved = 0;
  #running: Promise<Saved> | undefined;
  isStopped = false;

  /** @param isStrict as in `FilesApi.import`. False for an undo, which must be able to restore anything that was stored. */
  constructor(
    api: FilesApi,
    writes: Writes,
    isStrict: boolean,
    markets: MarketWrites = { before: [], after: [] },
  ) {
    this.#api = api;
    this.#writes = writes;
    this.undo = new Writes(writes.reason);
    this.#isStrict = isStrict;
    this.#before = [...markets.before];
    this.#after = [...markets.after];
  }

  /** Writes what is left. Called again meanwhile, it returns the same result. */
  run(onSaved: (count: number) => void): Promise<Saved> {
    this.isStopped = false;
    this.#running ??= this.#run(onSaved).finally(() => {
      this.#running = undefined;
    });
    return this.#running;
  }

  async #run(onSaved: (count: number) => void): Promise<Saved> {
    await this.#declare(this.#before);
    while (!this.isStopped) {
      const batch = await this.#writes.first();
      if (batch.length === 0) {
        await this.#declare(this.#after);
        break;
      }
      const answers = await this.#api.import(batch.map(toLine), this.#isStrict, this.#writes.reason);
      this.#writes.remove();
      for (const [index, write] of batch.entries()) {
        const answer = answers[index];
        if (answer === undefined || 'problem' in answer) this.#refuse(write, answer?.problem);
        else {
          const revision = 'etag' in answer ? toRevision(answer.etag) : 0;
          this.undo.add({ ...write, revision, plan: write.former, former: write.plan });
          this.#saved++;
        }
      }
      onSaved(this.#saved);
    }
    return this.result;
  }

  /** Removes each declaration that was sent, so that `run` can continue after a failure. */
  async #declare(queue: Declaration[]): Promise<void> {
    for (const declaration of [...queue]) {
      await this.#api.declare(settle(declaration, this.#refusedIds));
      queue.shift();
    }
  }

  get result(): Saved {
    const done = this.#saved + this.#refused.length;
    const left = this.#writes.count - done;
    return { saved: this.#saved, refused: this.#refused, left, isComplete: left + this.#after.length === 0 };
  }

  #refuse({ objectId, label }: Write, problem: Partial<components['schemas']['Problem']> = {}): void {
    const [{ pointer, detail } = {}] = problem.errors ?? [];
    const reason = changed.some((type) => problem.type === `urn:planbase:problem:${type}`)
      ? 'Someone changed it in the meantime, so their version was kept.'
      : [problem.detail ?? problem.title ?? 'It was rejected.', pointer, detail].filter(Boolean).join(' ');
    this.#refused.push({ label, reason });
    this.#refusedIds.push(objectId);
  }
}

const changed = ['precondition-failed', 'already-exists', 'not-found'];

const toLine = ({ objectId, revision, plan }: Write): string =>
  JSON.stringify(plan === undefined ? { revision, delete: objectId } : { revision, plan });
