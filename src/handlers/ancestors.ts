import type { HistorySummary } from '../es/history-index.ts';

/**
 * Picks the revision `first` and the chain of revisions that it was based on. `next` is where the next page begins.
 *
 * @param items a plan's revisions up to `first`, newest first; one more than `limit` unless the history ends
 */
export function pickAncestors(items: readonly HistorySummary[], first: number, limit: number) {
  const ancestors: HistorySummary[] = [];
  let wanted = first;
  for (const [index, item] of items.slice(0, limit).entries()) {
    if (item.revision !== wanted) continue;
    ancestors.push(item);
    wanted = item.copyOf ?? item.base ?? items[index + 1]?.revision ?? 0;
  }
  const hasNext = wanted > 0 && wanted <= (items[limit]?.revision ?? 0);
  return { items: ancestors, next: hasNext ? wanted : undefined };
}
