import type { Subprocess } from 'bun';
import { peakMiB } from '../../../test/support/memory.ts';

const everyMs = 20;

/**
 * Returns the peak memory of a child in MiB, once it has ended. Its `maxRSS` won't do: Linux starts that at the peak of the
 * parent, which has generated the files.
 */
export async function measurePeakMiB({ pid, exited }: Subprocess): Promise<number> {
  let most = 0;
  const timer = setInterval(() => {
    try {
      most = peakMiB(pid);
    } catch {
      // It has just ended.
    }
  }, everyMs);
  await exited;
  clearInterval(timer);
  return most;
}
