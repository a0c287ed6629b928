import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { count } from '../../../lib/count.ts';
import { Long } from '../../ui/long.tsx';
import { Changed } from '../../ui/parts.tsx';
import type { Checked, CheckedPlan } from '../../ui/worker/tasks.ts';
import { check, type FilesState, isSaving, save, stop, undo } from './session.ts';

/** What files would change, what they would not, and the buttons to apply it. */
export function Review({ checked, state }: { readonly checked: Checked; readonly state: FilesState }) {
  const { plans, cells, gaps, differences, notes, declarations } = checked;
  const written = plans.filter(({ kind }) => kind === 'new' || kind === 'changed' || kind === 'deleted');
  const noted = plans.filter((plan) => plan.notes.length > 0);
  if (checked.refusal !== undefined) return <Refusal text={checked.refusal} state={state} />;
  return (
    <>
      {/* Ids and file names can be wider than a phone. */}
      <div class="two" style={{ overflowWrap: 'anywhere' }}>
        <section class="card part" aria-labelledby="what">
          <h2 id="what">{state.saved === undefined ? 'What would change' : 'What changed'}</h2>
          {written.length === 0 && (
            <p>
              {plans.length === 0
                ? 'Nothing. The stored plans already match the file.'
                : 'Nothing. The differences in the file could not be applied.'}
            </p>
          )}
          <Long of={written}>{(plan) => <PlanChanges key={plan.objectId} plan={plan} />}</Long>
        </section>
        <div>
          {noted.length > 0 && <NotApplied plans={noted} state={state} />}
          {cells.length > 0 && (
            <section class="card part side note" aria-labelledby="cells">
              <h2 id="cells">{count(cells.length, 'cell')} could not be used</h2>
              <ul>
                <Long of={cells}>{(cell, at) => <li key={at}>{cell}</li>}</Long>
              </ul>
              {checked.hasImplausible && (
                <CheckAgain state={state} with={{ isConfirmed: true }}>
                  These values are correct
                </CheckAgain>
              )}
            </section>
          )}
          {gaps.length > 0 && (
            <section class="card part side note" aria-labelledby="gaps">
              <h2 id="gaps">Missing from the files</h2>
              <ul>
                <Long of={gaps}>{(gap) => <li key={gap}>{gap}</li>}</Long>
              </ul>
            </section>
          )}
          {differences.length > 0 && <Differences of={differences} />}
          {declarations.length > 0 && <Markets checked={checked} state={state} />}
          {notes.length > 0 && (
            <section class="card part side" aria-labelledby="notes">
              <h2 id="notes">About the file</h2>
              <ul>
                {notes.map((note) => (
                  <li key={note}>{note}</li>
                ))}
              </ul>
            </section>
          )}
        </div>
      </div>
      {checked.writes + declarations.length > 0 && <Apply state={state} writes={checked.writes} />}
    </>
  );
}

function PlanChanges({ plan: { objectId, name, kind, changes } }: { readonly plan: CheckedPlan }) {
  return (
    <>
      <h3 class="row">
        {name} {kind === 'new' && <small>new</small>}
        {kind === 'deleted' && <small>withdrawn</small>}
      </h3>
      <ul class="lines">
        {changes.map((change) => (
          <li key={`${objectId} ${change.name}`}>
            <p>
              <span>{change.name}</span>{' '}
              <span>
                <Changed line={change} />
              </span>
            </p>
          </li>
        ))}
      </ul>
    </>
  );
}

/** Lists what will not be applied. The user can choose other rules and preview again. */
function NotApplied({
  plans,
  state,
}: {
  readonly plans: readonly CheckedPlan[];
  readonly state: FilesState;
}) {
  const remedies = new Set(plans.flatMap(({ notes }) => notes.map(({ remedy }) => remedy)));
  return (
    <section class="card part side" aria-labelledby="kept">
      <h2 id="kept">Not applied</h2>
      <ul>
        <Long of={plans}>
          {({ objectId, name, notes }) => (
            <li key={objectId}>
              <b>{name}</b> {notes.map(({ text }) => `${text}.`).join(' ')}
            </li>
          )}
        </Long>
      </ul>
      {remedies.has('overwrite') && (
        <CheckAgain state={state} with={{ overwrites: true }}>
          Add my changes to theirs
        </CheckAgain>
      )}
      {remedies.has('remove-missing') && (
        <CheckAgain state={state} with={{ removesMissing: true }}>
          Remove what is not in the file
        </CheckAgain>
      )}
    </section>
  );
}

/** Asks whether files that make a market worse are right, or only a part of it. */
function Refusal({ text, state }: { readonly text: string; readonly state: FilesState }) {
  return (
    <div class="two">
      <section class="card part side note" aria-labelledby="refusal">
        <h2 id="refusal">Are these files correct?</h2>
        <p>{text}</p>
        <p class="row">
          <CheckAgain state={state} with={{ isExtract: true }}>
            Yes, but only an extract
          </CheckAgain>
          <CheckAgain state={state} with={{ removesMissing: true }}>
            Yes, and the whole market
          </CheckAgain>
        </p>
      </section>
    </div>
  );
}

/** Differences from the landscape file, which do not stop the import. */
function Differences({ of }: { readonly of: Checked['differences'] }) {
  return (
    <section class="card part side note" aria-labelledby="differences">
      <h2 id="differences">Different from the landscape file</h2>
      {of.map(({ text, details }) => (
        <div key={text}>
          <p>{text}</p>
          <ul>
            {details.map((detail) => (
              <li key={detail}>{detail}</li>
            ))}
          </ul>
        </div>
      ))}
    </section>
  );
}

/** What is declared along with the plans. A tax credit is only right if the market is whole. */
function Markets({ checked, state }: { readonly checked: Checked; readonly state: FilesState }) {
  return (
    <section class="card part side" aria-labelledby="markets">
      <h2 id="markets">Used for quotes</h2>
      <ul>
        <Long of={checked.declarations}>{(text) => <li key={text}>{text}.</li>}</Long>
      </ul>
      {checked.declaresWholeMarket && (
        <CheckAgain state={state} with={{ isExtract: true }}>
          This is only an extract
        </CheckAgain>
      )}
    </section>
  );
}

/** A button that shows what the files would change by other rules, as long as nothing is saved. */
function CheckAgain(props: {
  readonly state: FilesState;
  readonly with: Partial<FilesState['rules']>;
  readonly children: ComponentChildren;
}) {
  const { files, rules, doing, saved } = props.state;
  if (doing !== undefined || saved !== undefined) return null;
  return (
    <button type="button" onClick={() => check(files, { ...rules, ...props.with })}>
      {props.children}
    </button>
  );
}

/** Ignores the second half of a double click, which was meant for the button that was there before. */
const once =
  (act: () => void) =>
  ({ detail }: MouseEvent): void => {
    if (detail < 2) act();
  };

function Apply({ state, writes }: { readonly state: FilesState; readonly writes: number }) {
  const { files, rules, doing, progress = 0, saved, isUndone, error } = state;
  const isStarted = saved !== undefined;
  const bar = useRef<HTMLElement>(null);
  // The button that had the focus is gone.
  useEffect(() => {
    if (document.activeElement === document.body) bar.current?.focus();
  }, [doing]);
  return (
    <section class="bar card row" aria-label="Apply" ref={bar} tabIndex={-1}>
      {isSaving(state) ? (
        <>
          <progress aria-label="Saved plans" max={writes} value={progress} />
          <button type="button" onClick={once(stop)}>
            Stop
          </button>
        </>
      ) : (
        <>
          {!isStarted && <span class="wide">Nothing has been saved yet. You can undo after you apply.</span>}
          {(!isStarted || !saved.isComplete) && (
            <button type="button" class="go push" disabled={doing !== undefined} onClick={save}>
              {isStarted ? 'Continue' : writes === 0 ? 'Apply' : `Apply to ${count(writes, 'plan')}`}
            </button>
          )}
          {/* No Undo after an error, because it is then unknown which plans were saved. */}
          {isStarted && !isUndone && (saved.saved > 0 || writes === 0) && error === undefined && (
            <button type="button" class="push" disabled={doing !== undefined} onClick={once(undo)}>
              Undo
            </button>
          )}
          {isUndone && saved?.isComplete && (
            <button type="button" class="push" onClick={() => check(files, rules)}>
              Check the file again
            </button>
          )}
        </>
      )}
    </section>
  );
}
