import { join } from 'node:path';
import { MessageChannel, type MessagePort, Worker } from 'node:worker_threads';
import type { MetricType, Point } from './metrics.ts';
import { type Request, send } from './request.ts';

/** What a script declares when it is loaded. */
export interface Script {
  readonly options: Readonly<Record<string, unknown>>;
  /** The names of the functions that it exports. */
  readonly functions: readonly string[];
  readonly metrics: readonly (readonly [name: string, type: MetricType])[];
}

/** A call of one of the script's functions. */
export interface Task {
  readonly name: string;
  /** Missing in `setup` and `teardown`. */
  readonly scenario?: { readonly name: string; readonly iterationInTest: number };
}

/** What a VU's thread starts with. */
export interface Start {
  readonly file: string;
  readonly id: number;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** What `setup` returned, as JSON. */
  readonly data: string | undefined;
  /** Gets the response to each blocking request, after which `isAnswered` becomes 1. */
  readonly responses: MessagePort;
  readonly isAnswered: Int32Array;
}

/** What the thread sends. It reports one outcome for loading the script, and one for each task. */
export type Report =
  | { readonly point: Point }
  | { readonly request: Request }
  | { readonly result: string | undefined }
  | { readonly error: string };

/**
 * A virtual user. As in k6, it has its own copy of the script, which `sleep` and `http.get` block. That takes a thread,
 * whose blocking requests the main thread sends.
 */
export class Vu {
  /** Resolves when the script is loaded. */
  readonly loaded: Promise<Script>;
  readonly #worker: Worker;
  #outcome = Promise.withResolvers<string | undefined>();

  constructor(start: Omit<Start, 'responses' | 'isAnswered'>, onPoint: (point: Point) => void) {
    const { port1: responder, port2: responses } = new MessageChannel();
    const isAnswered = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
    const workerData: Start = { ...start, responses, isAnswered };
    this.loaded = this.#outcome.promise.then((json) => JSON.parse(`${json}`));
    this.#worker = new Worker(join(import.meta.dir, 'vu-thread.ts'), {
      workerData,
      transferList: [responses],
    });
    this.#worker.on('message', async (report: Report) => {
      if ('point' in report) return onPoint(report.point);
      if ('result' in report) return this.#outcome.resolve(report.result);
      if ('error' in report) return this.#outcome.reject(new Error(report.error));
      responder.postMessage(await send(report.request, onPoint));
      Atomics.store(isAnswered, 0, 1);
      Atomics.notify(isAnswered, 0);
    });
  }

  /** Returns the result of `setup` as JSON. A VU runs one task at a time. */
  run(task: Task): Promise<string | undefined> {
    this.#outcome = Promise.withResolvers();
    this.#worker.postMessage(task);
    return this.#outcome.promise;
  }

  stop(): void {
    void this.#worker.terminate();
  }
}
