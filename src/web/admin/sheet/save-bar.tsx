import { useState } from 'preact/hooks';
import { count } from '../../../lib/count.ts';
import { groupBy } from '../../../lib/group-by.ts';
import { countsTowardBenchmark, findKind } from '../../../plan/kind.ts';
import type { Plan } from '../../../plan/types.ts';
import { useLoaded } from '../../api.ts';
import { listVariants } from './columns.ts';
import type { Editor } from './editor.ts';
import { applyEdits, type Conflict, emptyDraft, isDirty, settle } from './edits.ts';
import { showValue } from './field.ts';
import { isRateField } from './rate-fields.ts';
import { openStore, readMarket } from './store.ts';
import { WriteReport, type Writes } from './use-writes.tsx';
import { readConflicts, toSaveSteps } from './writes.ts';

/** Stays in view while there are edits, or a result to show. */
export function SaveBar({
  editor,
  writes,
  onConflict,
}: {
  readonly editor: Editor;
  readonly writes: Writes;
  readonly onConflict: () => Promise<void>;
}) {
  const { draft, change, findings } = editor;
  const { edits, typos } = draft;
  const [found, setFound] = useState<readonly Conflict[]>([]);
  const { isBusy, setBusy } = writes;
  // Editing the cell again also resolves its conflict.
  const conflicts = found.filter((conflict) =>
    edits.some(
      ({ field, objectId, from, isSettled }) =>
        field.key === conflict.field.key &&
        objectId === conflict.objectId &&
        from === conflict.from &&
        isSettled === conflict.isSettled,
    ),
  );
  const save = async (reason: string) => {
    const store = openStore(reason);
    // Blocks input, because edits made during the save would be lost.
    setBusy(true);
    const read = await readConflicts(store, edits);
    setFound(read);
    // Like Retry, this completes a save that has failed in part, so that one Undo reverses all of it.
    const { verb, failed = [], written = [] } = writes.report ?? {};
    const isRest =
      verb === 'Saved' && edits.every((edit) => failed.some(({ objectId }) => objectId === edit.objectId));
    await (read.length > 0
      ? onConflict()
      : writes.run('Saved', toSaveSteps(store, edits), isRest ? written : []));
    setBusy(false);
  };
  const discard = () => change(() => emptyDraft);
  if (!isDirty(draft) && writes.report === undefined) return null;
  const variantCount = new Set(edits.map(({ objectId }) => objectId)).size;
  const changeCount = new Set(edits.map(({ field, from, to }) => JSON.stringify([field.key, from, to]))).size;
  return (
    <section class="card save" aria-label="Save">
      {/* Undo also discards the unsaved rest of a partial save, which would otherwise make the variants differ. */}
      <WriteReport writes={writes} onUndo={writes.report?.verb === 'Saved' ? discard : undefined} />
      <Conflicts
        of={conflicts}
        isBusy={isBusy}
        onSettle={(own, keepsMine) =>
          change((last) =>
            own.reduce((next, conflict) => settle(next, editor.plans, conflict, keepsMine), last),
          )
        }
      />
      <Benchmark editor={editor} />
      {isDirty(draft) && (
        <form
          class="row"
          onSubmit={(event) => {
            event.preventDefault();
            void save(`${new FormData(event.currentTarget).get('reason')}`.trim());
          }}
        >
          <p>
            <b>
              {count(changeCount, 'change')}
              {editor.plans.length > 1 && ` in ${count(variantCount, 'variant')}`}
            </b>
            <small>
              {typos[0] ? `Correct “${typos[0].field.name}” first.` : 'Quotes use them as soon as you save.'}
            </small>
          </p>
          <input
            name="reason"
            aria-label="Reason"
            maxLength={500}
            autocomplete="off"
            placeholder="Why? For example: the insurer’s correction"
          />
          <button type="button" disabled={isBusy} onClick={discard}>
            Discard
          </button>
          <button type="submit" class="go" disabled={isBusy || typos.length + conflicts.length > 0}>
            {isBusy ? 'Saving…' : findings.length > 0 ? 'Save anyway' : 'Save'}
          </button>
        </form>
      )}
    </section>
  );
}

function Conflicts(props: {
  readonly of: readonly Conflict[];
  readonly isBusy: boolean;
  readonly onSettle: (conflicts: readonly Conflict[], keepsMine: boolean) => void;
}) {
  const cells = [...groupBy(props.of, ({ field, theirs, to }) => JSON.stringify([field.key, theirs, to]))];
  return (
    <>
      {cells.map(([key, own]) => {
        const [first] = own;
        if (first === undefined) return null;
        const { field, from, theirs, to } = first;
        const variants = listVariants(own.map(({ objectId }) => objectId));
        return (
          <div key={key} class="row report failed">
            <p role="alert">
              Someone else {theirs === undefined ? 'removed' : 'changed'} <b>{field.name}</b>
              {variants && ` (${variants})`}
              {theirs !== undefined && theirs !== from && ` to ${field.show(theirs)}`} while you were editing.
              Yours is {showValue(field, to)}. Nothing is saved yet.
            </p>
            <button type="button" disabled={props.isBusy} onClick={() => props.onSettle(own, false)}>
              Keep theirs
            </button>
            <button type="button" disabled={props.isBusy} onClick={() => props.onSettle(own, true)}>
              Keep mine
            </button>
          </div>
        );
      })}
    </>
  );
}

function Benchmark({ editor: { plans, draft } }: { readonly editor: Editor }) {
  const edits = draft.edits.filter(({ field }) => isRateField(field) || field.key === '/ehbShare');
  if (edits.length === 0) return null;
  const plan = plans.find((each) => countsTowardBenchmark(findKind(each)));
  return (
    <p class="report" role="status">
      {plan === undefined ? (
        'This moves no benchmark: only individual silver plans on the exchange set one.'
      ) : findKind(plan).isDental ? (
        'Dental rates for children can move the benchmark, and so the tax credit, of families.'
      ) : (
        <Moves before={plan} after={applyEdits(plan, edits)} />
      )}
    </p>
  );
}

function Moves({ before, after }: { readonly before: Plan; readonly after: Plan }) {
  const { value, error } = useLoaded(() => readMarket(before), JSON.stringify(before.premiums));
  if (error !== undefined) return <>Whether this moves a benchmark is unknown. {error}</>;
  return <>{value?.(after) ?? 'Checking the benchmarks…'}</>;
}
