import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { useLoaded } from '../../api.ts';
import { readOrg } from '../../organization.ts';
import { mayHave } from '../../session.ts';
import { Field } from '../../ui/field.tsx';
import { toTime } from '../../ui/parts.tsx';
import { listOwners } from '../console/find-owners.ts';
import { askIndexing, findProblem, refreshMs } from './requests.ts';
import { runTestWrite, type TestWrite } from './test-write.ts';
import { describeWrite, type Indexing, listBars } from './timeline.ts';

interface Words {
  readonly title: string;
  readonly text: string;
  readonly note?: string | undefined;
}

/**
 * Follows one write through the stages: a test write, or the latest one of any plan.
 *
 * @param props.now by Redis' clock; undefined while it is unknown
 */
export function Trace({ now }: { readonly now: string | undefined }) {
  const { test, start, stop } = useTestWrite();
  // Undefined while the card shows the test, and empty until an ID is entered.
  const [traced, setTraced] = useState<string>();
  const found = useLoaded(() => askIfGiven(traced), traced ?? '', traced ? refreshMs : undefined);
  const plan = found.isOld || found.error !== undefined ? undefined : found.value;
  const isRunning = test?.step === 'sending' || test?.step === 'following';
  const { title, text, note } = traced
    ? describePlan(traced, plan, found.error, now)
    : describeTest(test, now);
  const send = () => {
    setTraced(undefined);
    start();
  };
  return (
    <section class="card part trace" aria-label="Follow a write">
      <div class="row">
        <div role="status">
          <h2>{title}</h2>
          <small>{text}</small>
        </div>
        <button
          type="button"
          class="plain"
          aria-expanded={traced !== undefined}
          onClick={() => setTraced(traced === undefined ? '' : undefined)}
        >
          Trace a plan…
        </button>
        {mayHave('plans:write') && (
          <button type="button" class={isRunning ? '' : 'go'} onClick={isRunning ? stop : send}>
            {isRunning ? 'Stop the test' : 'Send a test write'}
          </button>
        )}
      </div>
      {traced !== undefined && <TraceForm onTrace={setTraced} />}
      {note !== undefined && <p class="note banner">{note}</p>}
      <Bars
        indexing={traced ? (plan ?? undefined) : test?.indexing}
        now={traced || isRunning ? now : undefined}
      />
    </section>
  );
}

function useTestWrite() {
  const [test, setTest] = useState<TestWrite>();
  const latest = useRef<AbortController>(null);
  const stop = () => latest.current?.abort();
  useLayoutEffect(() => stop, []);
  const start = () => {
    const own = new AbortController();
    latest.current = own;
    // An earlier test may still be deleting its plan.
    void runTestWrite((step) => latest.current === own && setTest(step), own.signal);
  };
  return { test, start, stop };
}

/** Returns null if there is no such plan. */
async function askIfGiven(objectId: string | undefined): Promise<Indexing | null | undefined> {
  if (!objectId) return undefined;
  // If the store cannot be read, the next request says why.
  const owners = readOrg() === undefined ? await listOwners(objectId).catch(() => []) : [];
  if (owners.length > 1)
    throw new Error(`${owners.join(' and ')} each have a plan with this ID. Choose one in the account menu.`);
  return askIndexing(objectId).catch((error: unknown) => {
    if (findProblem(error)?.status === 404) return null;
    throw error;
  });
}

function describeTest(test: TestWrite | undefined, now: string | undefined): Words {
  const method = 'The test adds a plan, follows it, and deletes it.';
  if (test === undefined) return { title: 'Follow a write through the stages', text: method };
  const { objectId, step, isSaved, indexing, failure } = test;
  if (step === 'sending') return { title: 'Sending the test write…', text: method };
  const text = {
    following: method,
    deleting: isSaved
      ? 'Deleting the test plan…'
      : 'If the plan was stored, this page deletes it as soon as it can.',
    ended: isSaved ? 'The test plan is deleted.' : 'No test plan is stored.',
    left: `The test plan could not be deleted. Its ID is ${objectId}.`,
  }[step];
  if (!isSaved) return { title: 'The test write was not confirmed', text, note: failure };
  if (step !== 'following' && (indexing?.state ?? 'pending') === 'pending')
    return { title: 'The test ended before its write was searchable', text, note: failure };
  if (indexing === undefined || failure !== undefined)
    return { title: 'The test write is saved', text, note: failure && `Its progress is unknown. ${failure}` };
  return { ...describeWrite('The test write', indexing, now), text };
}

function describePlan(
  objectId: string,
  indexing: Indexing | null | undefined,
  error: string | undefined,
  now: string | undefined,
): Words {
  if (error !== undefined) return { title: 'The plan cannot be traced', text: objectId, note: error };
  if (indexing === undefined) return { title: 'Looking for the plan…', text: objectId };
  if (indexing === null)
    return {
      title: 'No plan has this ID',
      text: "Enter a variant's whole objectId, such as example.com:98101TX0010003-01:2027.",
    };
  const at = indexing.timeline?.committed;
  const text = at === undefined ? objectId : `${objectId}, written ${toTime(at)}`;
  return { ...describeWrite('Its latest write', indexing, now), text };
}

function TraceForm({ onTrace }: { readonly onTrace: (objectId: string) => void }) {
  const input = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => input.current?.focus(), []);
  return (
    <form
      class="row"
      onSubmit={(event) => {
        event.preventDefault();
        onTrace(input.current?.value.trim() ?? '');
      }}
    >
      <Field for="traced-plan" label="Plan ID">
        <input id="traced-plan" ref={input} required maxLength={128} autocomplete="off" spellcheck={false} />
      </Field>
      <button type="submit">Trace</button>
    </form>
  );
}

function Bars(props: { readonly indexing: Indexing | undefined; readonly now: string | undefined }) {
  const bars = listBars(props.indexing, props.now);
  const endMs = Math.max(1, ...bars.map(({ span }) => span?.[1] ?? 0));
  const toShare = (ms: number) => `${(ms / endMs) * 100}%`;
  return (
    <ol class="timeline">
      {bars.map(({ label, figure, span, isLate }) => (
        <li key={label} class={isLate ? 'late' : span === undefined ? 'soft' : ''}>
          <span>{label}</span>
          <span class="track">
            {span && <i style={{ '--from': toShare(span[0]), width: toShare(span[1] - span[0]) }} />}
          </span>
          <span class="number">{figure}</span>
        </li>
      ))}
    </ol>
  );
}
