import { mkdir } from 'node:fs/promises';
import { dirname } from 'node:path';
import { program } from './program.ts';

/** Others hold a lock only briefly, unless they install something. */
const silentMs = 1_000;

/**
 * Runs `work` while holding a lock on a file. Waits as long as another process holds it, or until `signal` is aborted.
 * The lock is released when this process ends for any reason.
 */
export async function withLock<T>(path: string, work: () => Promise<T>, signal?: AbortSignal): Promise<T> {
  await mkdir(dirname(path), { recursive: true });
  signal?.throwIfAborted();
  // The holder exits when its standard input closes, at the latest when this process ends.
  const holder = Bun.spawn(['flock', path, 'sh', '-c', 'echo held; exec cat'], {
    stdio: ['pipe', 'pipe', 'inherit'],
    detached: true,
  });
  const stopWaiting = () => holder.kill();
  const notice = setTimeout(() => {
    console.error(`Waiting for another ${program} command, which holds the lock ${path} …`);
  }, silentMs);
  try {
    signal?.addEventListener('abort', stopWaiting);
    const { done } = await holder.stdout.getReader().read();
    signal?.removeEventListener('abort', stopWaiting);
    clearTimeout(notice);
    signal?.throwIfAborted();
    if (done) throw new Error(`Could not acquire the lock ${path}.`);
    return await work();
  } finally {
    await holder.stdin.end();
    await holder.exited;
  }
}
