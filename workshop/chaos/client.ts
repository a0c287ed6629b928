import { setTimeout as sleep } from 'node:timers/promises';
import type { Answer, Api } from '../../local/api.ts';
import { canonical } from '../../src/json/canonical.ts';
import type { Plan } from '../../src/plan/types.ts';
import { shorten } from '../journal/history.ts';
import { readStored } from '../journal/plans.ts';
import { sendWrite, type Write } from '../journal/write.ts';
import { bytesPerS, type Organisation } from './organisations.ts';
import { listFixedServices } from './plans.ts';
import { makeRandom, type Random } from './random.ts';
import { isFoundWhole } from './searchable.ts';
import { type ClientData, type Known, nextSteps, type Step } from './workload.ts';

/*
 * A client writes its own plans, one write at a time, at a steady rate. It keeps a journal of its writes and their
 * results:
 *
 *   2xx         the write is confirmed.
 *   4xx         an earlier write without an answer has happened after all: the client reads its plans again.
 *   no answer   the write may have happened. The client sends it again, to the other API process. This includes 5xx,
 *               408 and 429, after which the same write may succeed.
 */

interface ClientDeps {
  readonly number: number;
  readonly seed: number;
  readonly organisation: Organisation;
  /** The API processes, as the client reaches them. */
  readonly apis: readonly Api[];
  /** Called for every 2xx. */
  readonly onAcknowledged: () => void;
  /** Called with the reason for every missing answer. */
  readonly onUnanswered: (reason: string) => void;
}

/** An answer that contradicts its request, with the revision that it refers to. */
interface WrongAnswer {
  readonly line: string;
  readonly revision?: number | undefined;
}

/** The minimum time between the starts of two writes of a client. */
export const everyMs = 400;
const movableServices = 6;
const retryDelayMs = 200;
/** Longer than an API process retries a write. */
const answersWithinMs = 6_000;
/** Of `Prefer: wait`. */
const waitS = 5;
/** How long a client still waits for answers after the end of the run. */
const graceMs = 60_000;

export class Client {
  readonly journal: Write[] = [];
  /** Writes that were answered with 2xx. */
  readonly acknowledged: Write[] = [];
  readonly wrongAnswers: WrongAnswer[] = [];
  /** The longest time from first sending a write to its answer, without the time that `Prefer: wait` allows. */
  maxWaitMs = 0;
  /** Bytes of the largest plan that the client has written. */
  largestBytes = 0;
  /** Number of writes that were answered as searchable and then looked for. */
  verified = 0;
  readonly #deps: ClientDeps;
  readonly #random: Random;
  readonly #data: ClientData & { readonly plans: Map<string, Known | undefined> };
  #apiNumber: number;
  #deadlineMs = Number.POSITIVE_INFINITY;

  constructor(deps: ClientDeps) {
    this.#deps = deps;
    this.#random = makeRandom(deps.seed * 1_000 + deps.number);
    this.#apiNumber = deps.number;
    const name = `chaos-${deps.number}`;
    let labels = 0;
    const fixedServices = new Map(
      deps.organisation.sizes.map((size, i) => {
        const id = `${name}-plan-${i}`;
        return [id, listFixedServices(id, size)];
      }),
    );
    this.#data = {
      org: deps.organisation.org,
      plans: new Map([...fixedServices.keys()].map((id) => [id, undefined])),
      listFixedServices: (id) => fixedServices.get(id) ?? [],
      services: Array.from({ length: movableServices }, (_, i) => `${name}-service-${i}`),
      nextLabel: () => `${name} ${++labels}`,
    };
  }

  /** The ids of the client's plans. */
  get plans(): readonly string[] {
    return [...this.#data.plans.keys()];
  }

  /** Writes until the signal is aborted, and completes the write in flight if it is answered. */
  async run(signal: AbortSignal): Promise<void> {
    signal.addEventListener('abort', () => {
      this.#deadlineMs = performance.now() + graceMs;
    });
    // The signal ends a pause.
    const pause = (ms: number) => sleep(Math.max(ms, 0), undefined, { signal }).catch(() => {});
    await pause(this.#random.integer(0, everyMs));
    for (let dueMs = performance.now(); !signal.aborted; ) {
      for (const step of nextSteps(this.#random, this.#data)) {
        const bytes = await this.#write(step);
        const pauseMs = Math.max(everyMs, (bytes / bytesPerS) * 1_000);
        dueMs = Math.max(dueMs + pauseMs, performance.now());
        await pause(dueMs - performance.now());
        if (signal.aborted) break;
      }
    }
  }

  /** Sends a write until it is answered. Returns its size in bytes. */
  async #write(step: Step): Promise<number> {
    const { id, operation, plan, base, idempotencyKey } = step;
    const text = plan === undefined ? null : canonical(plan);
    const bytes = Buffer.byteLength(text ?? '');
    this.largestBytes = Math.max(this.largestBytes, bytes);
    const write: Write = { plan: id, operation, text, base, once: idempotencyKey !== undefined };
    this.journal.push(write);
    const mayWaitMs = this.#random.chance(0.05) ? waitS * 1_000 : 0;
    const beganMs = performance.now();
    while (performance.now() < this.#deadlineMs) {
      const answer = await this.#send(write, step, mayWaitMs);
      this.maxWaitMs = Math.max(this.maxWaitMs, performance.now() - beganMs - mayWaitMs);
      if (typeof answer !== 'string') {
        if (answer.status >= 400) await this.#onRejected(write, answer);
        else await this.#onConfirmed(write, plan, answer);
        break;
      }
      write.unanswered = (write.unanswered ?? 0) + 1;
      this.#deps.onUnanswered(answer);
      await this.#switchApi();
    }
    return bytes;
  }

  /** Sends a write once. Returns why there is no answer, if there is none. */
  async #send(write: Write, step: Step, mayWaitMs: number): Promise<Answer | string> {
    const { plan, patch, idempotencyKey, isPut } = step;
    const headers = {
      ...(patch && { 'content-type': patch.type }),
      ...(idempotencyKey && { 'idempotency-key': idempotencyKey }),
      ...(mayWaitMs > 0 && { prefer: `wait=${waitS}` }),
    };
    const request = { body: patch?.body ?? plan, headers, withinMs: answersWithinMs + mayWaitMs };
    try {
      const answer = await sendWrite(this.#api, write, request, isPut ? 'PUT' : undefined);
      return answer.status >= 500 || [408, 429].includes(answer.status) ? String(answer.status) : answer;
    } catch (error) {
      return error instanceof Error ? error.name : String(error);
    }
  }

  async #onConfirmed(
    write: Write,
    plan: Plan | undefined,
    { status, revision, text, headers }: Answer,
  ): Promise<void> {
    if (revision === undefined || text !== (write.text ?? '')) {
      const line = `${write.operation} of ${write.plan} was answered ${status} ${revision}: ${shorten(text)}`;
      this.wrongAnswers.push({ line });
      return;
    }
    write.revision = revision;
    this.acknowledged.push(write);
    this.#deps.onAcknowledged();
    this.#data.plans.set(write.plan, plan && { revision, plan });
    // A write without an answer may still happen and delete the plan.
    const mayChange = this.journal.some((each) => each.plan === write.plan && each.unanswered);
    if (headers.get('indexing-state') !== 'searchable' || mayChange || plan === undefined) return;
    const isFound = await isFoundWhole(this.#api, plan, revision);
    if (isFound !== undefined) this.verified += 1;
    if (isFound === false) {
      const line = `${write.plan} at ${revision} was answered as searchable, and is not found whole`;
      this.wrongAnswers.push({ line, revision });
    }
  }

  /** Reads the plans again. A rejection is right only if an earlier write without an answer has happened after all. */
  async #onRejected(write: Write, { status, text }: Answer): Promise<void> {
    const isExplained = this.journal.some(({ unanswered }) => unanswered);
    if (!isExplained || ![404, 409, 412].includes(status)) {
      const line = `${write.operation} of ${write.plan} was answered ${status}: ${text}`;
      this.wrongAnswers.push({ line, revision: write.base ?? undefined });
    }
    // A conflicting service may be in any of the client's plans.
    for (const id of status === 409 ? this.plans : [write.plan]) await this.#readAgain(id);
    const known = this.#data.plans.get(write.plan);
    if (known !== undefined && canonical(known.plan) === write.text) write.revision = known.revision;
  }

  /** Reads a plan until it is answered. */
  async #readAgain(id: string): Promise<void> {
    while (performance.now() < this.#deadlineMs) {
      try {
        const stored = await readStored(this.#api, id, answersWithinMs);
        // `Plan` in the contract.
        const known = stored && { revision: stored.revision, plan: JSON.parse(stored.text) as Plan };
        this.#data.plans.set(id, known);
        return;
      } catch {
        await this.#switchApi();
      }
    }
  }

  async #switchApi(): Promise<void> {
    this.#apiNumber += 1;
    await Bun.sleep(retryDelayMs);
  }

  get #api(): Api {
    const { apis } = this.#deps;
    const api = apis[this.#apiNumber % apis.length];
    if (api === undefined) throw new Error('A client needs an API process.');
    return api;
  }
}
