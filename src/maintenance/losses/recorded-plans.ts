/**
 * Tells which revisions in the history belong to one plan. That is decided by the ID and the organization, and not by
 * the key: once Redis has lost a plan, another organization can take its key, and the plan can come back under another.
 */
import type { HistorySummary } from '../../es/history-index.ts';
import { toId } from '../../keys.ts';

export interface RecordedPlan {
  readonly id: string;
  readonly org: string;
  /** The key of its newest revision. */
  readonly lastKey: string;
  readonly revisions: readonly HistorySummary[];
}

/** Returns a text that is the same for all revisions of one organization's plan. */
export const identifyPlan = ({ plan, org }: Pick<HistorySummary, 'plan' | 'org'>): string =>
  `${toId(plan)}\n${org}`;

/** Groups revisions by plan, in the order of IDs and organizations. */
export function groupByPlan(revisions: readonly HistorySummary[]): RecordedPlan[] {
  const newestFirst = revisions.toSorted((a, b) => b.revision - a.revision);
  // The repair of a plan that Redis lacks has no organization. It counts for every plan that has had its key.
  const repairs = Map.groupBy(
    newestFirst.filter(({ org }) => org === ''),
    ({ plan }) => plan,
  );
  const byPlan = Map.groupBy(
    newestFirst.filter(({ org }) => org !== ''),
    identifyPlan,
  );
  return [...byPlan.keys()].sort().flatMap((name) => {
    const own = byPlan.get(name) ?? [];
    const ofKeys = [...new Set(own.map(({ plan }) => plan))].flatMap((key) => repairs.get(key) ?? []);
    return own
      .slice(0, 1)
      .map(({ plan, org }) => ({ id: toId(plan), org, lastKey: plan, revisions: [...own, ...ofKeys] }));
  });
}
