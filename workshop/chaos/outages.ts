import { describe } from './faults.ts';
import type { InjectedFault } from './inject-faults.ts';

/** A time without an acknowledged write. */
export interface Outage {
  readonly cause: string;
  readonly atMs: number;
  readonly forMs: number;
}

/** Parts that writes need. A fault of another part is a cause only if none of these had a fault. */
const writePath = ['api', 'api-2', 'redis'];
const minOutageMs = 500;

/**
 * Returns the longest outage for every cause, longest first. The causes of an outage are the faults at that time, or
 * only those of parts that writes need if there are any.
 *
 * @param acknowledgedMs when writes were acknowledged, in order
 */
export function findOutages(acknowledgedMs: readonly number[], faults: readonly InjectedFault[]): Outage[] {
  const longest = new Map<string, Outage>();
  for (const [i, atMs] of acknowledgedMs.entries()) {
    const forMs = (acknowledgedMs[i + 1] ?? atMs) - atMs;
    if (forMs < minOutageMs) continue;
    const concurrent = faults.filter(({ fromMs, readyMs }) => fromMs <= atMs + forMs && readyMs >= atMs);
    const needed = concurrent.filter(({ parts }) => parts.some((part) => writePath.includes(part)));
    const causes = needed.length > 0 ? needed : concurrent;
    const cause = causes.map(describe).join(' + ') || 'none: a busy machine';
    if (forMs > (longest.get(cause)?.forMs ?? 0)) longest.set(cause, { cause, atMs, forMs });
  }
  return [...longest.values()].sort((a, b) => b.forMs - a.forMs);
}
