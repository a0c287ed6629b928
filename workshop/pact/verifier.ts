/**
 * Runs Pact's verifier for `verify.ts`. It needs its own process, because its native library reads only the environment
 * that the process was started with, prints by itself, and cannot be interrupted.
 */
import { Verifier, type VerifierOptions } from '@pact-foundation/pact';
import { toReason } from '../../src/lib/error-reason.ts';

/** The standard input, as JSON. */
export interface Order extends VerifierOptions {
  /** Replaces the token of each request that has one. */
  readonly token: string;
  /** Gets Pact's results, as JSON. */
  readonly resultFile: string;
}

const { token, resultFile, ...options }: Order = await Bun.stdin.json();
const verifier = new Verifier({
  ...options,
  requestFilter(request, _response, next) {
    if (request.headers.authorization !== undefined) request.headers.authorization = `Bearer ${token}`;
    next();
  },
});
try {
  await Bun.write(resultFile, await verifier.verifyProvider());
  process.exit(0);
} catch (error) {
  // After a failed verification, the message has the results.
  const reason = toReason(error);
  if (reason.startsWith('{')) await Bun.write(resultFile, reason);
  else console.log(reason);
  process.exit(1);
}
