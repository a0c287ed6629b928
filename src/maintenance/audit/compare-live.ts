import type { Engines } from '../../engines.ts';
import { Failure } from '../../lib/failure.ts';
import { readGenerations } from '../../store/indexing/generations.ts';
import { type AuditOptions, compare } from './compare.ts';
import type { Counts } from './finding.ts';

/** The audit starts over whenever a rebuild replaces the index, up to this many attempts in all. */
const maxAttempts = 5;
const replaced = 'A rebuild replaced the index during the audit. Try again.';

/** An audit of the live index. */
interface LiveAudit {
  /** Name of the index; the alias if no consumer has ever run. */
  readonly index: string;
  readonly counts: Counts;
}

/**
 * Compares the live index with Redis. If a rebuild replaces the index meanwhile, starts again with the new one, because
 * the old one is no longer written. Throws `Failure('unavailable')`.
 */
export async function compareLive(deps: Engines, options: Omit<AuditOptions, 'index'>): Promise<LiveAudit> {
  for (let attempt = 1; ; attempt++) {
    const index = await liveIndex(deps);
    try {
      const counts = await compare(deps, {
        ...options,
        index,
        async onFinding(finding) {
          if ((await liveIndex(deps)) !== index) throw new Failure('unavailable', replaced);
          await options.onFinding(finding, index);
        },
      });
      return { index, counts };
    } catch (error) {
      if (attempt >= maxAttempts || (await liveIndex(deps)) === index) throw error;
    }
  }
}

async function liveIndex({ store, search }: Engines): Promise<string> {
  return (await readGenerations(store))?.live ?? search.names.plans;
}
