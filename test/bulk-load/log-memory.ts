/** Preload this into a role. On SIGUSR2, it collects its garbage, and logs the memory that stays. */
import { heapStats } from 'bun:jsc';
import { writeSync } from 'node:fs';

process.on('SIGUSR2', async () => {
  // The allocator returns the freed pages to the system only a moment after a collection, up to 40 MiB of them.
  for (let round = 0; round < 3; round++) {
    Bun.gc(true);
    await Bun.sleep(500);
  }
  Bun.gc(true);
  const [heapMiB, residentMiB] = [heapStats().heapSize, process.memoryUsage.rss()].map(
    (bytes) => bytes / 2 ** 20,
  );
  writeSync(1, `${JSON.stringify({ msg: 'memory', heapMiB, residentMiB })}\n`);
});
