import type { Store } from './connection.ts';
import { readInfoField } from './info-field.ts';
import type { Memory } from './server-state.ts';

/**
 * Share of the limit above which creates and growing writes are rejected, so that deletes and the pipeline have room.
 */
const tightShare = 0.9;
const maxMemoryAgeMs = 500;

/**
 * Measures the memory again if the last measurement is too old. Resolves when the newest measurement has ended. It
 * never rejects: if Redis does not answer, the commit that follows reports that.
 */
export function refreshMemory(store: Store): Promise<void> {
  const nowMs = performance.now();
  if (nowMs - store.memoryMeasuredMs >= maxMemoryAgeMs) {
    store.memoryMeasuredMs = nowMs;
    store.memoryMeasured = readMemory(store).then(
      (memory) => {
        store.memory = memory;
      },
      () => {},
    );
  }
  return store.memoryMeasured;
}

/** Returns whether Redis is so full that creates, and writes that make a plan larger, must be rejected. */
export function isMemoryTight({ usedBytes, limitBytes }: Memory): boolean {
  return limitBytes > 0 && usedBytes > limitBytes * tightShare;
}

/** Returns which writes are rejected because memory is short, with the remedy. */
export function memoryWarnings(memory: Memory): string[] {
  if (!isMemoryTight(memory)) return [];
  const rejected =
    memory.usedBytes < memory.limitBytes
      ? 'creates, and writes that make a plan larger, are rejected'
      : 'all writes except deletes are rejected';
  const percent = Math.floor((memory.usedBytes / memory.limitBytes) * 100);
  return [`Redis uses ${percent}% of maxmemory, so ${rejected}. Delete plans or raise maxmemory.`];
}

/** Measures Redis' memory as `maxmemory` does, which leaves out the writes that wait for a replica's copy to finish. */
export async function readMemory(store: Store): Promise<Memory> {
  const info = await store.redis.info('memory');
  // A managed service may leave out a field.
  const read = (field: string) => Number(readInfoField(info, field) ?? 0);
  return {
    usedBytes: read('used_memory') - read('mem_not_counted_for_evict'),
    limitBytes: read('maxmemory'),
  };
}
