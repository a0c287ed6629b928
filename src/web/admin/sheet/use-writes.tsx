import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { count } from '../../../lib/count.ts';
import { toReason } from '../../api.ts';
import { nameVariant } from './columns.ts';
import type { Written } from './saves.ts';
import { openStore } from './store.ts';
import { type Outcome, runSteps, type Step, toUndoSteps } from './writes.ts';

type Verb = 'Saved' | 'Created' | 'Deleted' | 'Undone';

interface Report extends Outcome {
  readonly verb: Verb;
}

/**
 * Runs the writes of several variants, and keeps their outcome for Retry and Undo.
 *
 * @param onEnded gets each outcome, with the variants that are now as they should be
 */
export function useWrites(onEnded: (report: Report, done: readonly string[]) => Promise<void> | void) {
  const [report, setReport] = useState<Report>();
  const [isBusy, setBusy] = useState(false);
  const run = async (verb: Verb, steps: readonly Step[], earlier: readonly Written[] = []) => {
    setBusy(true);
    const { written, failed } = await runSteps(steps);
    const ended = { verb, written: [...earlier, ...written], failed };
    const done = steps
      .map(({ objectId }) => objectId)
      .filter((id) => failed.every(({ objectId }) => objectId !== id));
    await onEnded(ended, done);
    setReport(ended);
    setBusy(false);
  };
  const undo = (writes: readonly Written[]) => run('Undone', toUndoSteps(openStore('Undo'), writes));
  return { report, isBusy, setBusy, run, undo, dismiss: () => setReport(undefined) };
}

export type Writes = ReturnType<typeof useWrites>;

/** Says what was written, and names each variant that was not. */
export function WriteReport(props: { readonly writes: Writes; readonly onUndo?: (() => void) | undefined }) {
  const { report, isBusy, run, undo } = props.writes;
  const text = useRef<HTMLDivElement>(null);
  // The button that had the focus is gone.
  useLayoutEffect(() => text.current?.focus({ preventScroll: true }), [report]);
  if (report === undefined) return null;
  const { verb, written, failed } = report;
  const total = written.length + failed.length;
  const share =
    failed.length > 0 ? `${written.length} of ${count(total, 'variant')}` : count(total, 'variant');
  return (
    <div class={failed.length > 0 ? 'row report failed' : 'row report'}>
      <div ref={text} tabIndex={-1} role={failed.length > 0 ? 'alert' : 'status'}>
        <b>
          {total > 1 ? `${verb}: ${share}.` : `${failed.length > 0 ? `Not ${verb.toLowerCase()}` : verb}.`}
        </b>
        {failed.map(({ objectId, error }) => (
          <p key={objectId}>
            {nameVariant(objectId)} failed. {toReason(error)}
          </p>
        ))}
      </div>
      {failed.length > 0 && (
        <button type="button" disabled={isBusy} onClick={() => run(verb, failed, written)}>
          Retry
        </button>
      )}
      {written.length > 0 && (verb !== 'Undone' || failed.length > 0) && (
        <button
          type="button"
          disabled={isBusy}
          onClick={() => {
            props.onUndo?.();
            void undo(written);
          }}
        >
          Undo
        </button>
      )}
    </div>
  );
}
