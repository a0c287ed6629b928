import { useState } from 'preact/hooks';
import { readUndone, toKey } from '../../../files/change-sets/undone.ts';
import { groupBy } from '../../../src/lib/group-by.ts';
import type { Query } from '../../address/query.ts';
import { useLoaded } from '../../api.ts';
import { readOrg } from '../../organization.ts';
import { readMe } from '../../session.ts';
import { Failure, useTitle } from '../../ui/parts.tsx';
import { LagNotice, useLag } from '../console/lag.tsx';
import { ConsolePage } from '../console/page.tsx';
import { fromChangeSet } from './events.ts';
import { FilterForm, hasFilters, readFilters, toParameters } from './filters.tsx';
import { readEvents } from './read.ts';
import { EventRow } from './row.tsx';
import { openSend } from './send.ts';
import { nameDay } from './times.ts';

const pageSize = 20;

/** Who changed what, with Undo. */
export function ActivityView({ query }: { readonly query: Query }) {
  useTitle('Activity');
  const [count, setCount] = useState(pageSize);
  /** The last undo, which the list must include. */
  const [token, setToken] = useState('');
  const lag = useLag('history', token);
  const filters = readFilters(query);
  const filterKey = JSON.stringify(filters);
  const found = useLoaded(
    async (signal) => {
      await lag.ready;
      const send = openSend(signal);
      const list = await readEvents(send, count, await toParameters(send, filters));
      return { ...list, filterKey, undone: await readUndone(send, list.events, fromChangeSet) };
    },
    JSON.stringify([count, token, filterKey, lag.catchUps]),
  );
  const { events = [], hasMore, undone } = found.value ?? {};
  const hasOrgs =
    new Set([...events.map(({ org }) => org), readOrg() ?? readMe().org ?? events[0]?.org]).size > 1;
  const people = [
    ...new Set(events.flatMap(({ single, actors }) => single?.actorName ?? single?.actor ?? actors)),
  ].sort();
  const nothing = hasFilters(filters) ? 'No changes match these filters.' : 'Nobody has changed a plan yet.';
  const showUndo = (undoToken: string) => {
    setToken(undoToken);
    // The undo's own row must not push the open one off the list.
    setCount((last) => last + 1);
  };
  return (
    <ConsolePage title="Activity" text="Who changed what. Open a row to see its plans, or to undo it.">
      <FilterForm applied={filters} people={people} />
      <LagNotice of={lag} />
      <Failure of={found} />
      {(found.value?.filterKey === filterKey || found.error === undefined) && (
        <div class="card activity" aria-busy={found.isOld && found.error === undefined}>
          {events.length === 0 && (
            <p class="part soft">{found.value && !found.isOld ? nothing : 'Loading…'}</p>
          )}
          {[...groupBy(events, ({ at }) => new Date(at).toDateString())].map(([day, ofDay]) => (
            <section key={day}>
              <h2>{nameDay(day)}</h2>
              {ofDay.map((event) => (
                <EventRow
                  key={toKey(event)}
                  event={event}
                  undone={undone?.get(toKey(event))}
                  showsOrg={hasOrgs}
                  onUndone={showUndo}
                />
              ))}
            </section>
          ))}
          {hasMore && (
            <div class="toolbar">
              <button type="button" class="link" onClick={() => setCount(count + pageSize)}>
                Show earlier changes
              </button>
            </div>
          )}
        </div>
      )}
    </ConsolePage>
  );
}
