import { rename } from 'node:fs/promises';
import { ExplainedError } from '../src/lib/explained-error.ts';
import { repeat, TryAgain } from '../src/lib/repeat.ts';

const refusals: readonly unknown[] = ['EPERM', 'EACCES', 'EBUSY'];
const maxAttempts = 30;

/**
 * Like `rename`. Windows refuses that while another program has one of the files open: a virus scanner or a web server
 * briefly, or Excel until its window is closed.
 */
export async function replaceFile(from: string, to: string): Promise<void> {
  await repeat(async (attempts) => {
    try {
      return await rename(from, to);
    } catch (cause) {
      const isRefused = cause instanceof Error && 'code' in cause && refusals.includes(cause.code);
      if (process.platform !== 'win32' || !isRefused) throw cause;
      if (attempts === maxAttempts)
        throw new ExplainedError(`Cannot replace ${to}. Close it if it is open, and try again.`, { cause });
      return new TryAgain(100);
    }
  });
}
