import { useState } from 'preact/hooks';
import { count } from '../../../src/lib/count.ts';
import { allVariants, toShownId, withoutVariant } from '../../../src/plan/id.ts';
import { useLoaded } from '../../api.ts';
import { mayHave } from '../../session.ts';
import { Differences } from './differences.tsx';
import type { Event, Undone } from './events.ts';
import { readNamesake, readPlanWrites } from './read.ts';
import { openSend } from './send.ts';
import { toClock, toLater } from './times.ts';
import { UndoBar } from './undo-bar.tsx';

const badges = { Saved: '', Created: 'good', Imported: 'good', Deleted: 'bad', Reverted: '' } as const;

/** The names load one after another, so that a row that is opened meanwhile does not wait for them. */
let naming: Promise<unknown> = Promise.resolve();

/** Returns undefined unless the event is about one plan. */
function readPlanName(event: Event, signal: AbortSignal): Promise<string | undefined> {
  if (event.writeCount > allVariants.length) return Promise.resolve(undefined);
  const read = async () => {
    const send = openSend(signal, event.org);
    const { plans, hasMore } = await readPlanWrites(send, event, 1);
    const write = plans[0]?.at(-1);
    if (write === undefined || hasMore) return undefined;
    return (await readNamesake(send, write))?.planName ?? toShownId(withoutVariant(write.objectId));
  };
  const name = naming.then(read);
  naming = name.catch(() => {});
  return name;
}

export function EventRow(props: {
  readonly event: Event;
  readonly undone: Undone | undefined;
  readonly showsOrg: boolean;
  readonly onUndone: (token: string) => void;
}) {
  const { event, undone } = props;
  const { at, actors, kind, writeCount, single } = event;
  const [wasOpened, setOpened] = useState(false);
  const plan = useLoaded((signal) => readPlanName(event, signal), `${writeCount}`).value;
  const name = plan ?? (single && toShownId(single.objectId));
  const reason = kind === 'Imported' ? event.reason?.replace(/^Imported (from (the )?)?/, '') : event.reason;
  const text = undone?.isWhole ? <del>{reason}</del> : reason;
  return (
    <details class="event" onToggle={() => setOpened(true)}>
      <summary>
        <small>
          <time dateTime={at}>{toClock(at)}</time>
        </small>
        <span class="who">
          {actors.join(', ')}
          {props.showsOrg && <small>{event.org}</small>}
        </span>
        <span class={`badge ${badges[kind]}`}>{kind}</span>
        <span class="what">
          <b>{name ?? (reason === undefined ? 'A change without a name' : text)}</b>{' '}
          <span class="soft">
            {name !== undefined && text}
            {undone && name !== undefined && reason !== undefined && ' · '}
            {undone &&
              `${undone.isWhole ? 'Undone' : 'Partly undone'} ${toLater(undone.by.at, at)} by ${undone.by.actors.join(', ')}`}
          </span>
        </span>
        <small class="count">{count(writeCount, 'write')}</small>
      </summary>
      {wasOpened && (
        <div class="card">
          <Differences event={event} />
          {mayHave('plans:write') && (
            <UndoBar
              event={event}
              isUndone={undone?.isWhole === true}
              undo={undone?.by}
              onUndone={props.onUndone}
            />
          )}
        </div>
      )}
    </details>
  );
}
