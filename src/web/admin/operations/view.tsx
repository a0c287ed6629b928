import { useState } from 'preact/hooks';
import { client, take, useLoaded } from '../../api.ts';
import { Link, Loaded, toTime, useTitle } from '../../ui/parts.tsx';

const refreshMs = 2_000;

/** Shows operators what is waiting to be indexed, and why. Needs the scope `plans:admin`. */
export function OperationsView() {
  useTitle('Operations');
  const pipeline = useLoaded((signal) => take(client.GET('/v1/pipeline', { signal })), '', refreshMs);
  return (
    <div class="stack">
      <h1 class="head">Operations</h1>
      <section class="card part">
        <Loaded of={pipeline}>
          {({ search, history, pauses }) => (
            <>
              <p role="status">
                {`Waiting: ${search.pending} plans for the search index, ${history.pending} revisions for the history. `}
                {search.failed > 0 && `The index has rejected ${search.failed} plans. `}
              </p>
              <ul>
                {pauses.map(({ process, part, reason, since }) => (
                  <li key={process + part}>{`${part} has been paused since ${toTime(since)}: ${reason}`}</li>
                ))}
              </ul>
            </>
          )}
        </Loaded>
      </section>
      <Timeline />
      <DeadLetters />
    </div>
  );
}

const stages = ['committed', 'relayed', 'delivered', 'indexed', 'searchable'] as const;

/** How long the last write of a plan took from stage to stage. */
function Timeline() {
  const [id, setId] = useState('');
  return (
    <section class="card part">
      <h2>Trace a write</h2>
      <form
        class="row"
        onSubmit={(event) => {
          event.preventDefault();
          setId(`${new FormData(event.currentTarget).get('id')}`.trim());
        }}
      >
        <label class="row">
          Plan ID <input name="id" required />
        </label>
        <button type="submit">Show</button>
      </form>
      {id !== '' && <Stages key={id} id={id} />}
    </section>
  );
}

function Stages({ id }: { readonly id: string }) {
  const params = { path: { objectId: id } };
  const found = useLoaded(
    (signal) => take(client.GET('/v1/plans/{objectId}/indexing', { params, signal })),
    id,
    refreshMs,
  );
  return (
    <Loaded of={found}>
      {({ timeline = {} }) => (
        <ol>
          {stages.map((stage) => {
            const at = timeline[stage];
            const tookMs = Date.parse(at ?? '') - Date.parse(timeline.committed ?? '');
            return <li key={stage}>{`${stage}: ${at === undefined ? '–' : `${tookMs} ms`}`}</li>;
          })}
        </ol>
      )}
    </Loaded>
  );
}

function DeadLetters() {
  const [redriven, setRedriven] = useState(0);
  const [failure, setFailure] = useState('');
  const found = useLoaded(
    (signal) => take(client.GET('/v1/dead-letters', { signal })),
    `${redriven}`,
    refreshMs,
  );
  const redrive = async (deadLetterId: string) => {
    const params = { path: { deadLetterId } };
    const redriving = take(client.POST('/v1/dead-letters/{deadLetterId}/redrive', { params }));
    setFailure(await redriving.then(() => '', String));
    setRedriven((count) => count + 1);
  };
  return (
    <section class="card part">
      <h2>Dead letters</h2>
      {failure !== '' && <p role="alert">{failure}</p>}
      <Loaded of={found}>
        {({ items }) =>
          items.length === 0 ? (
            <p>There are none.</p>
          ) : (
            <ul>
              {items.map(({ deadLetterId, objectId, queue, reason, lastAt, state }) => (
                <li key={deadLetterId}>
                  {objectId !== undefined && <Link to={{ view: '', plan: objectId }}>{objectId}</Link>}
                  {` ${queue}, ${toTime(lastAt)}: ${reason} `}
                  <button
                    type="button"
                    disabled={state === 'redriving'}
                    onClick={() => redrive(deadLetterId)}
                  >
                    Redrive
                  </button>
                </li>
              ))}
            </ul>
          )
        }
      </Loaded>
    </section>
  );
}
