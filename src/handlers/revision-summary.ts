import type { components } from '../routes/generated/types.ts';
import type { StatedByClient } from '../store/feed/stream.ts';

type RevisionSummary = components['schemas']['RevisionSummary'];

/** Returns the summary of a stored revision; `at` in milliseconds. */
export function toSummary(
  stored: {
    readonly revision: number;
    readonly operation: string;
    readonly at: number;
    readonly actor: string;
    readonly statedByClient?: StatedByClient | undefined;
    readonly org: string;
  },
  hasChangeSets = false,
): RevisionSummary {
  const { revision, operation, at, actor, org } = stored;
  const statedByClient = showStated(stored.statedByClient, hasChangeSets);
  return {
    revision,
    // The cast is safe because the commit stores only `touch` and the operations that the contract lists.
    operation: operation === 'touch' ? 'repair' : (operation as RevisionSummary['operation']),
    at: new Date(at).toISOString(),
    actor,
    ...(statedByClient && { statedByClient }),
    _org: org,
  };
}

/**
 * Returns what the client stated about a write. `changeSet`, the ID that groups related writes, is included only on
 * request, because Java clients generated from an earlier contract reject unknown properties.
 */
export function showStated(
  stated: StatedByClient | undefined,
  hasChangeSets: boolean,
): StatedByClient | undefined {
  if (hasChangeSets || stated?.changeSet === undefined) return stated;
  const { changeSet: _, ...known } = stated;
  return Object.keys(known).length > 0 ? known : undefined;
}
