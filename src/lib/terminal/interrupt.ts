/**
 * Returns a signal that aborts on Ctrl-C, SIGTERM or a closed terminal. These no longer end the process by themselves.
 */
export function onInterrupt(): AbortSignal {
  const controller = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(signal, () => controller.abort(new Interrupted()));
  }
  return controller.signal;
}

/** The reason of an abort by the user. */
export class Interrupted extends Error {
  constructor() {
    super('Interrupted.');
  }
}

/** Resolves when the signal is aborted. */
export function untilAborted(signal: AbortSignal): Promise<void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  if (signal.aborted) resolve();
  signal.addEventListener('abort', () => resolve());
  return promise;
}

/** Resolves like `work`. Rejects as soon as the signal is aborted, although `work` continues. */
export async function unlessAborted<T>(signal: AbortSignal | undefined, work: Promise<T>): Promise<T> {
  if (signal === undefined) return work;
  const aborted = untilAborted(signal).then(() => {
    throw signal.reason;
  });
  return Promise.race([work, aborted]);
}
