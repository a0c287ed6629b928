/** The rows of Activity: change sets, and the writes that belong to none. */
import type { ChangeSet, Written } from '../../../insurance/plan-files/change-sets/history.ts';
import { isUndoOf } from '../../../insurance/plan-files/change-sets/names.ts';

export interface Event {
  /** The ID of the change set, or the revision of a single write. */
  readonly id: string;
  readonly org: string;
  /** Of its last write. */
  readonly at: string;
  readonly actors: readonly string[];
  readonly kind: 'Saved' | 'Created' | 'Deleted' | 'Imported' | 'Reverted';
  readonly reason: string | undefined;
  readonly writeCount: number;
  readonly single?: Written;
}

export const toKey = ({ org, id }: Event): string => `${org} ${id}`;

export function fromChangeSet(set: ChangeSet): Event {
  const { changeSet: id, _org: org, lastAt: at, actors, reason, created, changed, deleted } = set;
  const writeCount = created + changed + deleted;
  let kind: Event['kind'] = 'Saved';
  if (/^(Undo:|Redo:|Undid) /.test(reason ?? '')) kind = 'Reverted';
  else if (reason?.startsWith('Imported ')) kind = 'Imported';
  else if (created === writeCount) kind = 'Created';
  else if (deleted === writeCount) kind = 'Deleted';
  return { id, org, at, actors, kind, reason, writeCount };
}

const singleKinds = { create: 'Created', delete: 'Deleted', replace: 'Saved', patch: 'Saved' } as const;

/** A repair changes no plan, so it is no event. */
export function fromSingle(single: Written): Event[] {
  const { revision, _org: org, at, actor, operation, statedByClient: { reason, onBehalfOf } = {} } = single;
  if (operation === 'repair') return [];
  const actors = [onBehalfOf ? `${actor} for ${onBehalfOf}` : actor];
  return [
    { id: `${revision}`, org, at, actors, kind: singleKinds[operation], reason, writeCount: 1, single },
  ];
}

/**
 * Returns the events, newest first, as far back as none can be missing.
 *
 * @param readBackTo for each list that has more, the time of its last item
 */
export function mergeEvents(events: readonly Event[], readBackTo: readonly string[]): Event[] {
  return events
    .filter(({ at }) => readBackTo.every((time) => at >= time))
    .sort((a, b) => Date.parse(b.at) - Date.parse(a.at));
}

export interface Undone {
  readonly by: Event;
  readonly isWhole: boolean;
}

/** Returns the latest undo of an event, unless that was undone in turn. */
export function findUndone(event: Event, events: readonly Event[]): Undone | undefined {
  const undos = events.filter(
    (each) =>
      each.org === event.org &&
      each.at >= event.at &&
      each !== event &&
      isUndoOf(each.id, event.id) &&
      findUndone(each, events.slice(0, events.indexOf(each)))?.isWhole !== true,
  );
  const undoneCount = undos.reduce((sum, { writeCount }) => sum + writeCount, 0);
  return undos[0] && { by: undos[0], isWhole: undoneCount >= event.writeCount };
}
