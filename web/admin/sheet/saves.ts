/** Groups the revisions of a plan's variants by their change set. */
import type { components } from '../../../src/routes/generated/types.ts';

export type Revision = components['schemas']['PlanRevision'];

/** One revision of one variant. */
export interface Written {
  readonly objectId: string;
  readonly revision: number;
  readonly changeSet: string | undefined;
  readonly kind: 'create' | 'change' | 'delete';
  /** The variant's revision before it, if that is known. */
  readonly previous: number | undefined;
}

export interface Save extends Pick<Revision, 'actor' | 'actorName' | 'at' | 'statedByClient'> {
  /** `change` if its writes are of several kinds. */
  kind: Written['kind'];
  readonly writes: Written[];
}

const kinds = { create: 'create', delete: 'delete', replace: 'change', patch: 'change' } as const;

/**
 * A revision without a change set is a save of its own. A change set that wrote a variant twice is two saves, because a
 * transaction can undo only one of them.
 *
 * @param revisions newest first, like the result
 */
export function groupSaves(revisions: readonly Revision[]): Save[] {
  const saves: Save[] = [];
  const bySet = new Map<string | number, Save>();
  const latest = new Map<string, number>();
  for (const { objectId, revision, operation, ...about } of revisions.toReversed()) {
    if (operation === 'repair') continue;
    const kind = kinds[operation];
    const changeSet = about.statedByClient?.changeSet;
    const key = changeSet ?? revision;
    let save = bySet.get(key);
    if (save === undefined || save.writes.some((write) => write.objectId === objectId)) {
      save = { ...about, kind, writes: [] };
      bySet.set(key, save);
      saves.push(save);
    }
    if (save.kind !== kind) save.kind = 'change';
    save.writes.push({ objectId, revision, changeSet, kind, previous: latest.get(objectId) });
    latest.set(objectId, revision);
  }
  return saves.reverse();
}

/** Whether the newest `count` saves can be shown without reading older revisions. */
export const hasWhole = (saves: readonly Save[], count: number): boolean =>
  saves.length > count &&
  saves
    .slice(0, count)
    .every(({ writes }) => writes.every(({ kind, previous }) => kind === 'create' || previous !== undefined));
