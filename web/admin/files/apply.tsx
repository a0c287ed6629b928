import { useEffect, useRef } from 'preact/hooks';
import { nameImport } from '../../../files/change-sets/names.ts';
import { count } from '../../../src/lib/count.ts';
import { readMe } from '../../session.ts';
import { onFirstTap } from '../../ui/first-tap.ts';
import type { Checked } from '../../ui/worker/check.ts';
import { check, type FilesState, isSaving, save, stop, undo } from './session.ts';
import { isIllegal } from './status.ts';

interface Props {
  readonly checked: Checked;
  readonly state: FilesState;
}

/** The bar that applies a review, and then stops, continues, or undoes that. */
export function Apply({ checked, state }: Props) {
  const { doing, progress = 0, saved } = state;
  const bar = useRef<HTMLElement>(null);
  // The button that had the focus is gone. Scrolling to the bar would skip the findings.
  useEffect(() => {
    if (document.activeElement === document.body) bar.current?.focus({ preventScroll: true });
  }, [doing]);
  // Each result is at the top of the page.
  useEffect(() => {
    scrollTo(0, 0);
  }, [checked, saved]);
  return (
    <section class="bar card row" aria-label="Apply" ref={bar} tabIndex={-1}>
      {isSaving(state) && (
        <>
          <progress aria-label="Saved plans" max={checked.writes} value={progress} />
          <button type="button" onClick={onFirstTap(stop)}>
            Stop
          </button>
        </>
      )}
      {!isSaving(state) &&
        (saved === undefined ? (
          <Start checked={checked} state={state} />
        ) : (
          <Afterward checked={checked} state={state} />
        ))}
    </section>
  );
}

function Start({ checked, state: { files, doing } }: Props) {
  const { writes, reason: fixed } = checked;
  const usual = nameImport(files.map(({ name }) => name));
  // A user whose sign-in has expired is asked to sign in on Apply.
  if (readMe().scopes?.includes('plans:write') === false)
    return <span>You can check a file, but not apply it, because you may only read plans.</span>;
  const action = writes === 0 ? 'Apply' : `Apply to ${count(writes, 'plan')}`;
  return (
    <form
      class="row"
      onSubmit={(event) => {
        event.preventDefault();
        const typed = `${new FormData(event.currentTarget).get('reason') ?? ''}`.trim();
        save(fixed ?? (typed || usual));
      }}
    >
      <span class="wide">Nothing has been saved yet. You can undo after you apply.</span>
      {fixed === undefined && writes > 0 && (
        <input
          name="reason"
          aria-label="Reason"
          maxLength={500}
          autocomplete="off"
          placeholder="Why? For example: the insurer’s correction"
        />
      )}
      <button type="submit" class="go push" disabled={doing !== undefined}>
        {checked.plans.some(isIllegal) ? `${action} anyway` : action}
      </button>
    </form>
  );
}

function Afterward({ checked, state }: Props) {
  const { files, rules, doing, saved, reason = '', isUndone, error } = state;
  const isBusy = doing !== undefined;
  const hasChanged = saved?.saved !== 0 || checked.declarations.length > 0;
  return (
    <>
      {!saved?.isComplete && (
        <button
          type="button"
          class="go push"
          disabled={isBusy}
          onClick={isUndone ? undo : () => save(reason)}
        >
          Continue
        </button>
      )}
      {/* After an error, only Continue can tell whether the last transaction is stored. */}
      {!isUndone && hasChanged && error === undefined && (
        <button type="button" class="push" disabled={isBusy} onClick={onFirstTap(undo)}>
          Undo
        </button>
      )}
      {saved?.isComplete && (isUndone || saved.refused.length > 0) && (
        <button type="button" class="push" onClick={onFirstTap(() => check(files, rules))}>
          {files.length > 0 ? 'Check the file again' : 'Check again'}
        </button>
      )}
    </>
  );
}
