import { setTimeout as sleep } from 'node:timers/promises';
import type { Api } from '../../local/api.ts';
import { PlanbaseError, readError } from '../../packages/planbase-client/error.ts';
import { canonical } from '../../src/lib/json/canonical.ts';
import type { Plan } from '../../src/plan/types.ts';
import { shorten } from '../journal/history.ts';
import { toRoute, type Write } from '../journal/write.ts';
import { answersWithinMs, connectBalanced, isUnanswered, untilAnswered } from './connect.ts';
import { bytesPerS, type Organization } from './organizations.ts';
import { listFixedServices } from './plans.ts';
import { makeRandom, type Random } from './random.ts';
import { isFoundWhole } from './searchable.ts';
import { type ClientData, type Known, nextSteps, type Step } from './workload.ts';

/*
 * A client writes its own plans through `planbase-client`, one write at a time, at a steady rate. It keeps a journal of
 * its writes and their results:
 *
 *   2xx         the write is confirmed.
 *   4xx         an earlier write without an answer has happened after all: the client reads its plans again.
 *   no answer   the write may have happened. The client sends it again, to the other API process. This includes 408,
 *               429, and 503, after which the same write may succeed.
 *
 * All organizations use the same IDs. So the keys of plans and services pass between them, as they delete and create.
 *
 * Some writes lose their idempotency key on the way, because other programs send none.
 */

interface ClientDeps {
  readonly number: number;
  /** Its position among its organization's clients. Clients with the same position use the same IDs. */
  readonly position: number;
  readonly seed: number;
  readonly organization: Organization;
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

const movableServices = 6;
const shareWithKey = 0.7;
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
  readonly #mayRepeat = () => performance.now() < this.#deadlineMs;
  #apiNumber: number;
  #deadlineMs = Number.POSITIVE_INFINITY;

  constructor(deps: ClientDeps) {
    this.#deps = deps;
    this.#random = makeRandom(deps.seed * 1_000 + deps.number);
    this.#apiNumber = deps.number;
    const name = `chaos-${deps.position}`;
    let labels = 0;
    const fixedServices = new Map(
      deps.organization.sizes.map((size, i) => {
        const id = `${name}-plan-${i}`;
        return [id, listFixedServices(id, size)];
      }),
    );
    this.#data = {
      org: deps.organization.org,
      plans: new Map([...fixedServices.keys()].map((id) => [id, undefined])),
      listFixedServices: (id) => fixedServices.get(id) ?? [],
      services: Array.from({ length: movableServices }, (_, i) => `${name}-service-${i}`),
      nextLabel: () => `chaos-${deps.number} ${++labels}`,
    };
  }

  /** The minimum time between the starts of two writes. */
  get everyMs(): number {
    return this.#deps.organization.everyMs ?? 400;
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
    await pause(this.#random.integer(0, this.everyMs));
    for (let dueMs = performance.now(); !signal.aborted;) {
      for (const step of nextSteps(this.#random, this.#data)) {
        const bytes = await this.#write(step);
        const pauseMs = Math.max(this.everyMs, (bytes / bytesPerS) * 1_000);
        dueMs = Math.max(dueMs + pauseMs, performance.now());
        await pause(dueMs - performance.now());
        if (signal.aborted) break;
      }
    }
  }

  /** Sends a write until it is answered. Returns its size in bytes. */
  async #write(step: Step): Promise<number> {
    const { id, operation, plan, base } = step;
    const text = plan === undefined ? null : canonical(plan);
    const bytes = Buffer.byteLength(text ?? '');
    this.largestBytes = Math.max(this.largestBytes, bytes);
    const write: Write = { plan: id, operation, text, base, once: this.#random.chance(shareWithKey) };
    this.journal.push(write);
    const mayWaitMs = this.#random.chance(0.05) ? waitS * 1_000 : 0;
    const beganMs = performance.now();
    const outcome = await this.#send(write, step, mayWaitMs).catch(toOutcome);
    this.maxWaitMs = Math.max(this.maxWaitMs, performance.now() - beganMs - mayWaitMs);
    if (outcome instanceof Response) await this.#onConfirmed(write, plan, outcome);
    else if (!isUnanswered(outcome.status)) await this.#onRejected(write, outcome);
    return bytes;
  }

  /** Throws a PlanbaseError if the write is refused, or the run ends without an answer. */
  #send(write: Write, { plan, patch, isPut }: Step, mayWaitMs: number): Promise<Response> {
    const { method, path, condition } = toRoute(write, isPut ? 'PUT' : undefined);
    const planbase = connectBalanced(
      () => this.#api,
      (request) => this.#attempt(write, request),
    ).with({ timeoutMs: answersWithinMs + mayWaitMs });
    return untilAnswered(async (key) => {
      const response = await planbase.send(method, path, patch?.body ?? plan, {
        ...condition,
        ...(patch && { 'content-type': patch.type }),
        ...(key && { 'idempotency-key': key }),
        ...(mayWaitMs > 0 && { prefer: `wait=${waitS}` }),
      });
      if (!response.ok) throw await readError(response);
      return response;
    }, this.#mayRepeat);
  }

  /** Sends a request once, and notes in the journal if it gets no answer. */
  async #attempt(write: Write, request: Request): Promise<Response> {
    const miss = (reason: string) => {
      write.unanswered = (write.unanswered ?? 0) + 1;
      this.#deps.onUnanswered(reason);
      this.#apiNumber += 1;
    };
    if (!write.once) request.headers.delete('idempotency-key');
    try {
      const response = await fetch(request);
      // The body may still break off.
      await response.clone().bytes();
      if (isUnanswered(response.status)) miss(String(response.status));
      return response;
    } catch (error) {
      miss(error instanceof Error ? error.name : String(error));
      throw error;
    }
  }

  async #onConfirmed(write: Write, plan: Plan | undefined, response: Response): Promise<void> {
    const { status, headers } = response;
    const text = await response.text();
    const revision = Number(headers.get('change-token')) || undefined;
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
  async #onRejected(write: Write, { status, message }: PlanbaseError): Promise<void> {
    const isExplained = this.journal.some(({ unanswered }) => unanswered);
    if (!isExplained || ![404, 409, 412].includes(status)) {
      const line = `${write.operation} of ${write.plan} was answered ${status}: ${message}`;
      this.wrongAnswers.push({ line, revision: write.base ?? undefined });
    }
    // A conflicting service may be in any of the client's plans.
    for (const id of status === 409 ? this.plans : [write.plan]) await this.#readAgain(id);
    const known = this.#data.plans.get(write.plan);
    if (known === undefined || canonical(known.plan) !== write.text) return;
    write.revision = known.revision;
    if (write.once)
      this.wrongAnswers.push({ line: `${write.operation} of ${write.plan} was refused, but is stored` });
  }

  /** Reads a plan until it is answered. */
  async #readAgain(id: string): Promise<void> {
    const { plans } = connectBalanced(() => {
      this.#apiNumber += 1;
      return this.#api;
    });
    const outcome = await untilAnswered(() => plans.find(id), this.#mayRepeat).catch(toOutcome);
    if (!(outcome instanceof PlanbaseError)) this.#data.plans.set(id, outcome);
  }

  get #api(): Api {
    const { apis } = this.#deps;
    const api = apis[this.#apiNumber % apis.length];
    if (api === undefined) throw new Error('A client needs an API process.');
    return api;
  }
}

function toOutcome(error: unknown): PlanbaseError {
  if (error instanceof PlanbaseError) return error;
  throw error;
}
