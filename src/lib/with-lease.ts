/** A lease that one process at a time holds. */
export interface Lease {
  /** Takes or renews the lease for `ms`. Returns false if another process has it. */
  take(ms: number): Promise<boolean>;
  /** How long a holder keeps the lease after its last renewal. */
  readonly leaseMs: number;
}

/** Releases the lease, so that another process gets it at once. */
export async function releaseLease({ take }: Lease): Promise<void> {
  await take(1).catch(() => {});
}

/**
 * Runs `work` if this process gets the lease, and renews the lease meanwhile. The signal that `work` receives is
 * aborted when the lease is lost, or with `signal`. Returns false if another process has the lease. Does not release
 * the lease afterwards: see `releaseLease` and `withLease`.
 *
 * After a freeze, a process may run for a moment at the same time as the next holder. `work` must tolerate that.
 */
export async function keepLease(
  { take, leaseMs }: Lease,
  signal: AbortSignal,
  work: (held: AbortSignal) => Promise<void>,
): Promise<boolean> {
  if (!(await take(leaseMs))) return false;
  const lost = new AbortController();
  let renewedMs = performance.now();
  const renew = async () => {
    const sentMs = performance.now();
    try {
      if (await take(leaseMs)) renewedMs = sentMs;
      else lost.abort(new Error('another process has the lease'));
    } catch {
      // One failure is tolerated. After the next one, the lease could expire in Redis.
      if (performance.now() > renewedMs + leaseMs / 2)
        lost.abort(new Error('the lease could not be renewed'));
    }
  };
  const renewal = setInterval(renew, leaseMs / 3);
  try {
    await work(AbortSignal.any([signal, lost.signal]));
  } finally {
    clearInterval(renewal);
  }
  return true;
}

/** Like `keepLease`, but releases the lease afterwards. */
export async function withLease(
  lease: Lease,
  signal: AbortSignal,
  work: (held: AbortSignal) => Promise<void>,
): Promise<boolean> {
  let wasHeld = false;
  try {
    return await keepLease(lease, signal, (held) => {
      wasHeld = true;
      return work(held);
    });
  } finally {
    if (wasHeld) await releaseLease(lease);
  }
}
