/** The requests of Activity. */

import {
  ErasedError,
  type Filter,
  listChangeSets,
  listRevisions,
  readAfter,
  readBefore,
  readChange,
  type Send,
  type Written,
} from '../../../files/change-sets/history.ts';
import { listEdits } from '../../../files/change-sets/trails.ts';
import { toKey } from '../../../files/change-sets/undone.ts';
import type { PlanChange } from '../../../files/checks/plan-change.ts';
import { groupBy } from '../../../src/lib/group-by.ts';
import { withoutVariant } from '../../../src/plan/id.ts';
import type { Plan } from '../../../src/plan/types.ts';
import { describeVariants, type SharedLine } from '../sheet/describe.ts';
import { type Event, fromChangeSet, fromSingle, mergeEvents } from './events.ts';

/** Returns the newest `count` events with a write that matches, and whether there are more. */
export async function readEvents(send: Send, count: number, filter: Filter = {}) {
  const found = new Map<string, Event>();
  /** Where each list continues, and the time that it has reached. Undefined at its end. */
  let sets: { readonly to?: string; readonly at: string } | undefined = { at: '9999' };
  let singles: { readonly cursor?: string; readonly at: string } | undefined = { at: '9999' };
  for (;;) {
    const times = [sets, singles].flatMap((list) => list?.at ?? []);
    const events = mergeEvents([...found.values()], times);
    if (events.length > count || times.length === 0)
      return { events: events.slice(0, count), hasMore: events.length > count };
    let added: Event[];
    if (sets !== undefined && sets.at >= (singles?.at ?? '')) {
      const { items, isComplete } = await listChangeSets(send, {
        ...filter,
        ...(sets.to && { to: sets.to }),
      });
      // A change set that took long is on several pages.
      added = items.map(fromChangeSet).filter((event) => !found.has(toKey(event)));
      const at: string | undefined = isComplete ? undefined : added.map((event) => event.at).sort()[0];
      sets = at === undefined ? undefined : { at, to: new Date(Date.parse(at) + 1).toISOString() };
    } else {
      const { items, cursor } = await listRevisions(send, {
        ...filter,
        isSingle: 'true',
        cursor: singles?.cursor,
      });
      added = items.flatMap(fromSingle);
      singles = cursor === undefined ? undefined : { cursor, at: items.at(-1)?.at ?? '' };
    }
    for (const event of added) found.set(toKey(event), event);
  }
}

/** Returns the writes of an event's newest `count` plans, each plan with its variants, and whether it has more plans. */
export async function readPlanWrites(send: Send, { id, org, single }: Event, count: number) {
  const writes = single === undefined ? [] : [single];
  const group = () => [...groupBy(writes, ({ objectId }) => withoutVariant(objectId)).values()];
  let cursor: string | undefined;
  while (single === undefined) {
    const page = await listRevisions(send, { changeSet: id, org, cursor });
    writes.push(...page.items);
    ({ cursor } = page);
    // A page may end among the variants of a plan, and an import writes a few plans at once.
    if (cursor === undefined || group().length > count + 2) break;
  }
  const plans = group();
  return { plans: plans.slice(0, count), hasMore: plans.length > count };
}

/** Returns the version that a write stored or deleted; undefined if the history has lost it. */
export async function readNamesake(send: Send, write: Written): Promise<Plan | undefined> {
  return await (write.operation === 'delete' ? readBefore : readAfter)(send, write).catch(ifErased);
}

function ifErased(error: unknown): undefined {
  if (!(error instanceof ErasedError)) throw error;
}

export interface PlanLines {
  /** Of one of its variants. */
  readonly objectId: string;
  readonly name: string | undefined;
  readonly planYear: number | undefined;
  readonly lines: readonly SharedLine[];
}

/** @param writes of the variants of one plan, newest first */
export async function readPlanLines(send: Send, writes: readonly Written[]): Promise<PlanLines> {
  const byVariant = groupBy(listEdits(writes), ({ objectId }) => objectId);
  const objectIds = [...byVariant.keys()].sort();
  const changes: PlanChange[] | undefined = await Promise.all(
    objectIds.map((id) => readChange(send, byVariant.get(id) ?? [])),
  ).catch(ifErased);
  const existing = changes?.filter(({ before, after }) => before ?? after);
  const plan = existing?.[0]?.after ?? existing?.[0]?.before;
  const lines = describeVariants(existing ?? []);
  const name = changes === undefined ? 'The history no longer has these versions' : 'No values changed';
  return {
    objectId: objectIds[0] ?? '',
    name: plan?.planName,
    planYear: plan?.planYear,
    lines: lines.length > 0 ? lines : [{ name, objectIds }],
  };
}
