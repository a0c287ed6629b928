/** Long calculations share the event loop with other requests. */
import { setImmediate } from 'node:timers/promises';

const turnMs = 3;

/** There is one line for the process, as there is one event loop: ten calculations delay a request no more than one. */
let line: Promise<void> = Promise.resolve();

/** Resolves after the requests that have arrived meanwhile, and after the calculations that were waiting. */
export function nextTurn(): Promise<void> {
  line = line.then(() => setImmediate());
  return line;
}

/**
 * Runs a calculation that yields after each small step, and returns its result.
 *
 * @throws the reason of `signal`, once it is aborted
 */
export async function inTurns<Result>(steps: Iterator<void, Result>, signal?: AbortSignal): Promise<Result> {
  for (;;) {
    await nextTurn();
    signal?.throwIfAborted();
    const endMs = performance.now() + turnMs;
    do {
      const step = steps.next();
      if (step.done) return step.value;
    } while (performance.now() < endMs);
  }
}
