import { isAlive, type ProcessIdentity, readSession } from './identity.ts';

const pollMs = 25;
const killedWithinMs = 30_000;

/**
 * Ends a process and its session: sends SIGTERM to the leader, and when it has exited, or after `graceMs`, SIGKILL to
 * all others. Resolves when all have ended.
 */
export async function stopSession(leader: ProcessIdentity, graceMs: number): Promise<void> {
  signalEach([leader].filter(isAlive), 'SIGTERM');
  // A frozen process handles SIGTERM only after SIGCONT.
  signalEach(readSession(leader), 'SIGCONT');
  await within(graceMs, () => !isAlive(leader));
  signalEach(readSession(leader), 'SIGKILL');
  if (await within(killedWithinMs, () => readSession(leader).length === 0)) return;
  throw new Error(`Process ${leader.pid} did not exit, even after SIGKILL.`);
}

/** Sends a signal to every process of the session. */
export function signalSession(leader: ProcessIdentity, signal: NodeJS.Signals): void {
  signalEach(readSession(leader), signal);
}

/** Polls the condition: the kernel reports the end of a process only to its parent, which may be another process. */
async function within(ms: number, condition: () => boolean): Promise<boolean> {
  const deadline = performance.now() + ms;
  while (!condition()) {
    if (performance.now() > deadline) return false;
    await Bun.sleep(pollMs);
  }
  return true;
}

function signalEach(processes: readonly ProcessIdentity[], signal: NodeJS.Signals): void {
  for (const { pid } of processes) {
    try {
      process.kill(pid, signal);
    } catch (error) {
      // ESRCH: the process has exited already.
      if (!(error instanceof Error && 'code' in error && error.code === 'ESRCH')) throw error;
    }
  }
}
