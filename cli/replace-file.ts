import { rename } from 'node:fs/promises';
import { ExplainedError } from '../src/lib/explained-error.ts';

const refusals: readonly unknown[] = ['EPERM', 'EACCES', 'EBUSY'];
const attempts = 30;

/**
 * Like `rename`. Windows refuses that while another program has one of the files open: a virus scanner or a web server
 * briefly, or Excel until its window is closed.
 */
export async function replaceFile(from: string, to: string): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await rename(from, to);
    } catch (cause) {
      const isRefused = cause instanceof Error && 'code' in cause && refusals.includes(cause.code);
      if (process.platform !== 'win32' || !isRefused) throw cause;
      if (attempt === attempts)
        throw new ExplainedError(`Cannot replace ${to}. Close it if it is open, and try again.`, { cause });
      await Bun.sleep(100);
    }
  }
}
