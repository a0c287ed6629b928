/** Finds the saves in the histories of a plan's variants. The API has a revision for each variant, and no link between them. */
import { groupBy } from '../../../lib/group-by.ts';
import type { RevisionSummary } from '../../../plan-files/revisions.ts';

/** One revision of one variant. */
export interface Written {
  readonly objectId: string;
  readonly revision: number;
  readonly kind: 'create' | 'change' | 'delete';
}

export interface Save extends Pick<RevisionSummary, 'actor' | 'at' | 'statedByClient'> {
  readonly kind: Written['kind'];
  /** Each with the revision before it. */
  readonly writes: (Written & { readonly previous: number | undefined })[];
}

export interface VariantHistory {
  readonly objectId: string;
  /** Newest first. */
  readonly items: readonly RevisionSummary[];
  /** Whether older revisions exist. */
  readonly isTruncated: boolean;
}

/** The writes of one save follow each other within this time. */
const maxGapMs = 10_000;

const kinds = { create: 'create', delete: 'delete', replace: 'change', patch: 'change' } as const;

type Revision = RevisionSummary & Save['writes'][number];

/** Joins the closest neighbors first, so that a variant stays with its own save when two follow each other. */
function cluster(revisions: readonly Revision[]): Revision[][] {
  const clusters = new Map(revisions.map((each) => [each, [each]]));
  const neighbors = revisions.flatMap((later, at) => {
    const earlier = revisions[at - 1];
    return earlier ? { earlier, later, gapMs: Date.parse(later.at) - Date.parse(earlier.at) } : [];
  });
  for (const { earlier, later, gapMs } of neighbors.toSorted((a, b) => a.gapMs - b.gapMs)) {
    const joined = [earlier, later].flatMap((each) => clusters.get(each) ?? []);
    if (gapMs > maxGapMs || new Set(joined.map(({ objectId }) => objectId)).size < joined.length) continue;
    for (const each of joined) clusters.set(each, joined);
  }
  return [...new Set(clusters.values())];
}

/** Groups revisions by actor, reason and time, newest first. Omits saves that a truncated history may have only in part. */
export function groupSaves(histories: readonly VariantHistory[]): Save[] {
  const revisions = histories
    .flatMap(({ objectId, items }) =>
      items.flatMap((item, at): Revision[] =>
        item.operation === 'repair'
          ? []
          : [{ ...item, objectId, kind: kinds[item.operation], previous: items[at + 1]?.revision }],
      ),
    )
    .toSorted((a, b) => a.revision - b.revision);
  const alike = groupBy(revisions, ({ kind, actor, statedByClient }) =>
    JSON.stringify([kind, actor, statedByClient?.reason, statedByClient?.onBehalfOf]),
  );
  const cut = Math.max(
    0,
    ...histories.map(({ items, isTruncated }) => (isTruncated && items.at(-1)?.revision) || 0),
  );
  return [...alike.values()]
    .flatMap(cluster)
    .flatMap((writes) =>
      writes[0] !== undefined && writes[0].revision > cut ? { ...writes[0], writes } : [],
    )
    .toSorted((a, b) => b.revision - a.revision);
}
