import { useState } from 'preact/hooks';
import type { Send } from '../../../insurance/plan-files/change-sets/history.ts';
import { groupBy } from '../../../lib/group-by.ts';
import { useLoaded } from '../../api.ts';
import { Failure, useTitle } from '../../ui/parts.tsx';
import { ConsolePage } from '../console/page.tsx';
import { findUndone, toKey } from './events.ts';
import { readEvents } from './read.ts';
import { EventRow } from './row.tsx';
import { openSend } from './send.ts';
import { nameDay } from './times.ts';

const pageSize = 20;

/** Who changed what, with Undo. */
export function ActivityView() {
  useTitle('Activity');
  const [count, setCount] = useState(pageSize);
  /** The last undo, which the list must include. */
  const [token, setToken] = useState('');
  const found = useLoaded((signal) => {
    const send = openSend(signal);
    const waiting: Send = (method, path) =>
      send(method, path, undefined, token ? { 'change-token': token } : {});
    return readEvents(waiting, count);
  }, `${count} ${token}`);
  const { events = [], hasMore } = found.value ?? {};
  const hasOrgs = new Set(events.map(({ org }) => org)).size > 1;
  const showUndo = (undoToken: string) => {
    setToken(undoToken);
    // The undo's own row must not push the open one off the list.
    setCount((last) => last + 1);
  };
  return (
    <ConsolePage title="Activity" text="Who changed what. Open a row to see its plans, or to undo it.">
      <Failure of={found} />
      {(found.value !== undefined || found.error === undefined) && (
        <div class="card activity" aria-busy={found.isOld && found.error === undefined}>
          {events.length === 0 && (
            <p class="part soft">{found.value ? 'Nobody has changed a plan yet.' : 'Loading…'}</p>
          )}
          {[...groupBy(events, ({ at }) => new Date(at).toDateString())].map(([day, ofDay]) => (
            <section key={day}>
              <h2>{nameDay(day)}</h2>
              {ofDay.map((event) => (
                <EventRow
                  key={toKey(event)}
                  event={event}
                  undone={findUndone(event, events)}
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
