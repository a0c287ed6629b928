/** On a busy machine, even what usually takes milliseconds can take many seconds. */
const minTimeoutMs = 120_000;

/**
 * Polls until the condition is true. After `timeoutMs`, but never in less than two minutes, throws an error with `what`
 * and the last error of the condition.
 */
export async function until(
  what: string,
  timeoutMs: number,
  condition: () => Promise<boolean>,
): Promise<void> {
  const limitMs = Math.max(timeoutMs, minTimeoutMs);
  const endsMs = Date.now() + limitMs;
  let cause: unknown;
  const isTrue = () =>
    condition().catch((error: unknown) => {
      cause = error;
      return false;
    });
  while (!(await isTrue())) {
    if (Date.now() > endsMs) {
      // The test runner's summary shows only the message.
      const reason = cause instanceof Error ? ` (${cause.message})` : '';
      throw new Error(`timed out after ${limitMs} ms: ${what}${reason}`, { cause });
    }
    await Bun.sleep(50);
  }
}
