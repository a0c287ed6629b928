import type { Engines } from '../../engines.ts';
import { type AuditOptions, compare } from './compare.ts';
import type { Finding } from './finding.ts';

/** Number of plans whose repair is requested together. */
const batchPlans = 500;

/**
 * Compares an index with Redis, and calls `repair` with the plans that differ, some at a time. Returns the first
 * difference; undefined if there is none.
 */
export async function repairDifferences(
  deps: Engines,
  options: Omit<AuditOptions, 'onFinding'>,
  repair: (plans: readonly string[]) => Promise<unknown>,
): Promise<Finding | undefined> {
  const plans = new Set<string>();
  let first: Finding | undefined;
  const repairAll = async () => {
    const batch = [...plans];
    plans.clear();
    await repair(batch);
  };
  const onFinding = async (finding: Finding) => {
    first ??= finding;
    for (const each of [finding.plan, finding.routing]) if (each !== '') plans.add(each);
    if (plans.size >= batchPlans) await repairAll();
  };
  await compare(deps, { ...options, onFinding });
  if (plans.size > 0) await repairAll();
  return first;
}
