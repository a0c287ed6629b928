import { useRef, useState } from 'preact/hooks';
import { count } from '../../../src/lib/count.ts';
import type { components } from '../../../src/routes/generated/types.ts';
import { client, take, toReason, useLoaded } from '../../api.ts';
import { Link, toTime } from '../../ui/parts.tsx';
import { toPlan } from '../console/open-plan.ts';
import { inTime, refreshMs, takeNothing } from './requests.ts';

type Letter = components['schemas']['DeadLetterSummary'];

/** Each returns what has happened, in words. */
type Action = () => Promise<string>;

type Run = (click: MouseEvent, action: Action) => void;

const limit = 50;

const list = () =>
  inTime((signal) => take(client.GET('/v1/dead-letters', { params: { query: { limit } }, signal })));

async function redriveAll(): Promise<string> {
  const { redriving } = await take(client.POST('/v1/dead-letter-redrives'));
  return `Redrove ${count(redriving, 'dead letter')}. A change that is rejected again comes back here.`;
}

async function redrive({ deadLetterId }: Letter): Promise<string> {
  await take(client.POST('/v1/dead-letters/{deadLetterId}/redrive', { params: { path: { deadLetterId } } }));
  return 'Redrove the dead letter. If its change is rejected again, it comes back here.';
}

async function drop({ deadLetterId }: Letter): Promise<string> {
  await takeNothing(client.DELETE('/v1/dead-letters/{deadLetterId}', { params: { path: { deadLetterId } } }));
  return 'Dropped the dead letter.';
}

function confirmDrop({ queue, objectId, _org }: Letter): boolean {
  const loss =
    queue === 'history'
      ? 'Its revision will never reach the history.'
      : 'Searches will miss the change until the plan is written again.';
  const plan = objectId === undefined ? '' : ` of ${objectId}${_org === undefined ? '' : ` (${_org})`}`;
  return confirm(`Drop the dead letter${plan}? ${loss}`);
}

/** @param props.total how many there are, of which the oldest are listed; undefined if that is unknown */
export function DeadLetters({ total }: { readonly total: number | undefined }) {
  const [actions, setActions] = useState(0);
  const [outcome, setOutcome] = useState('');
  const { value, error } = useLoaded(list, `${actions}`, refreshMs);
  const status = useRef<HTMLElement>(null);
  const run: Run = async ({ detail }, action) => {
    // The second half of a double click would find the letter gone, or hit the next one.
    if (detail > 1) return;
    setOutcome(await action().catch(toReason));
    // The button that has the focus goes with its row.
    status.current?.focus({ preventScroll: true });
    setActions((done) => done + 1);
  };
  const letters = error === undefined ? value?.items : undefined;
  const hasMore = value?.cursor !== undefined;
  const [title, text] = describe(letters, hasMore, total);
  return (
    <section class="card dead-letters">
      <div class="toolbar">
        <h2>{title}</h2>
        <small>{error === undefined ? text : `Unknown. ${error}`}</small>
        <small role="status" class="push" ref={status} tabIndex={-1}>
          {outcome}
        </small>
        {letters !== undefined && letters.length > 0 && (
          <button type="button" onClick={(click) => run(click, redriveAll)}>
            Redrive all
          </button>
        )}
      </div>
      {letters !== undefined && letters.length > 0 && <LetterTable letters={letters} run={run} />}
    </section>
  );
}

function describe(letters: readonly Letter[] | undefined, hasMore: boolean, total: number | undefined) {
  if (letters === undefined) return ['Dead letters', 'Loading…'];
  if (letters.length === 0)
    return ['No dead letters', 'A change that Elasticsearch still rejects after its retries appears here.'];
  const remedy = 'Correct the plan or the index, then redrive.';
  if (!hasMore) return [count(letters.length, 'dead letter'), remedy];
  const all =
    total !== undefined && total > limit ? count(total, 'dead letter') : `More than ${limit} dead letters`;
  return [all, `These are the oldest ${letters.length}. ${remedy}`];
}

function LetterTable(props: { readonly letters: readonly Letter[]; readonly run: Run }) {
  return (
    <div class="scroller">
      <table>
        <thead>
          <tr>
            <th scope="col">Plan</th>
            <th scope="col">Queue</th>
            <th scope="col">Reason</th>
            <th scope="col" class="number">
              Attempts
            </th>
            <th scope="col" class="number">
              Last attempt
            </th>
            <th scope="col">
              <span class="hide">Actions</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {props.letters.map((letter) => (
            <LetterRow key={letter.deadLetterId} letter={letter} run={props.run} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

function LetterRow({ letter, run }: { readonly letter: Letter; readonly run: Run }) {
  const { objectId, _org, queue, reason, attempts, lastAt } = letter;
  return (
    <tr>
      <th scope="row">
        {objectId === undefined ? (
          'Unreadable message'
        ) : (
          <Link to={toPlan(objectId, _org)}>
            <code>{objectId}</code>
          </Link>
        )}{' '}
        <small translate={false}>{_org}</small>
      </th>
      <td>{queue}</td>
      <td>
        <code>{reason}</code>
      </td>
      <td class="number">{attempts}</td>
      <td class="number soft">{toTime(lastAt)}</td>
      <td class="number">
        {objectId !== undefined && (
          <button type="button" class="plain" onClick={(click) => run(click, () => redrive(letter))}>
            Redrive
          </button>
        )}{' '}
        <button
          type="button"
          class="plain"
          onClick={(click) => confirmDrop(letter) && run(click, () => drop(letter))}
        >
          Drop
        </button>
      </td>
    </tr>
  );
}
