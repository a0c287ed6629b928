/** Lets `up` wait for a Planbase that has just started on a slow machine, where 503 means "not yet." */
import { toDelayMs } from '../../packages/planbase-client/retries.ts';
import { readReason } from '../../src/lib/describe-problem.ts';
import { repeat, TryAgain } from '../../src/lib/repeat.ts';
import type { Print } from '../../src/lib/terminal/print.ts';

export interface Patience {
  /** For how long one request is repeated. */
  readonly waitMs: number;
  readonly print: Print;
  readonly signal: AbortSignal;
}

export const startWaitMs = 300_000;

/**
 * Repeats a request while it gets 503, and prints each new reason. Returns the last response. Without `patience`, it
 * sends the request once.
 */
export async function sendPatiently(
  patience: Patience | undefined,
  send: () => Promise<Response>,
): Promise<Response> {
  if (patience === undefined) return send();
  const { waitMs, print, signal } = patience;
  const endsMs = performance.now() + waitMs;
  let said: string | undefined;
  return await repeat(async (attempts) => {
    const response = await send();
    const delayMs = toDelayMs(attempts - 1, response);
    if (response.status !== 503 || performance.now() + delayMs >= endsMs) return response;
    const reason = await readReason(response);
    if (reason !== said) print(`Still waiting, because the API responded 503: ${reason}`);
    said = reason;
    return new TryAgain(delayMs);
  }, signal);
}
