/** How long a calculation may run before it yields the event loop to other requests. */
import { setImmediate } from 'node:timers/promises';
import { Failure } from './failure.ts';

const turnMs = 3;

/** All callers of `nextTurn` wait in this one queue, so ten calculations delay a request no more than one does. */
let line: Promise<void> = Promise.resolve();

/**
 * Yields to the event loop. Resolves after pending I/O events, such as new requests, and after the calculations that
 * were already waiting have had their turn.
 *
 * @param signal aborted when the client disconnects
 * @throws {Failure} if the client is gone
 */
export async function nextTurn(signal?: AbortSignal): Promise<void> {
  line = line.then(() => setImmediate());
  await line;
  if (signal?.aborted) throw disconnected();
}

/** Ends the work for a client that is gone, without an unexpected error in the log. */
export const disconnected = (): Failure => new Failure('malformed-parameter', 'The client has disconnected.');

/** Runs a calculation that yields after each small step, and returns its result. Throws like `nextTurn`. */
export async function inTurns<Result>(steps: Iterator<void, Result>, signal?: AbortSignal): Promise<Result> {
  for (;;) {
    await nextTurn(signal);
    const endMs = performance.now() + turnMs;
    do {
      const step = steps.next();
      if (step.done) return step.value;
    } while (performance.now() < endMs);
  }
}
