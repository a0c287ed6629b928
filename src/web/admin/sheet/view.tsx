/** One plan with all its variants, to edit. `editor.ts` works out what is shown, and `writes.ts` saves it. */
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { count } from '../../../lib/count.ts';
import { toPriorYearId } from '../../../plan/id.ts';
import type { Plan } from '../../../plan/types.ts';
import type { Query } from '../../address/query.ts';
import { toReason, useLoaded } from '../../api.ts';
import { mayHave } from '../../session.ts';
import { Band } from '../../ui/band.tsx';
import { Failure, Loaded, useTitle } from '../../ui/parts.tsx';
import { Sheet } from '../../ui/sheet.tsx';
import { toCellId } from './cell.tsx';
import { CreateForm } from './create-form.tsx';
import { type Editor, evaluate, layOut } from './editor.ts';
import { type Cell, isDirty } from './edits.ts';
import { FindingList } from './finding-list.tsx';
import { History } from './history.tsx';
import { BackToPlans, PlanBand } from './plan-band.tsx';
import { isRateField } from './rate-fields.ts';
import { SaveBar } from './save-bar.tsx';
import styles from './sheet.css' with { type: 'text' };
import { openStore, readLastYear, readVariants } from './store.ts';
import { type Tab, Tabs } from './tabs.tsx';
import { useDraft } from './use-draft.ts';
import { useWrites } from './use-writes.tsx';
import { toDeleteSteps } from './writes.ts';

/** The styles come with this script, because every shopper loads `style.css`. */
function useStyles(): void {
  useLayoutEffect(() => {
    const own = new CSSStyleSheet();
    own.replaceSync(styles);
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, own];
    return () => {
      document.adoptedStyleSheets = document.adoptedStyleSheets.filter((each) => each !== own);
    };
  }, []);
}

export function SheetView({ query }: { readonly query: Query }) {
  useStyles();
  const objectId = query.get('plan');
  return (
    <div class="plan-sheet">
      {objectId === null ? <NewPlan /> : <StoredPlan key={objectId} objectId={objectId} />}
    </div>
  );
}

function NewPlan() {
  useTitle('New plan');
  return (
    <>
      <Band
        lead={<BackToPlans />}
        title="New plan"
        text="To start with the values of another plan, open that plan and select Copy."
      />
      <div class="card part narrow">
        <CreateForm originals={[]} />
      </div>
    </>
  );
}

function StoredPlan({ objectId }: { readonly objectId: string }) {
  const found = useLoaded(() => readVariants(objectId), objectId);
  return <Loaded of={found}>{(plans) => <PlanSheet objectId={objectId} opened={plans} />}</Loaded>;
}

function PlanSheet({ objectId, opened }: { readonly objectId: string; readonly opened: readonly Plan[] }) {
  const [plans, setPlans] = useState(opened);
  const [draft, setDraft] = useDraft(objectId);
  const [changeToken, setChangeToken] = useState(0);
  const [error, setError] = useState<string>();
  const reload = async () => {
    try {
      setPlans(await readVariants(objectId));
      setError(undefined);
    } catch (thrown) {
      setError(`The values below may be out of date. ${toReason(thrown)}`);
    }
  };
  const writes = useWrites(async ({ verb, written }, done) => {
    await reload();
    setChangeToken((last) => Math.max(last, ...written.map(({ revision }) => revision)));
    if (verb === 'Saved')
      setDraft((last) => ({ ...last, edits: last.edits.filter((edit) => !done.includes(edit.objectId)) }));
  });

  const [showsLastYear, setShowsLastYear] = useState(false);
  const lastYear = useLoaded(
    async () => (showsLastYear ? readLastYear(objectId) : undefined),
    `${showsLastYear}`,
  );
  const mayWrite = mayHave('plans:write');
  const layout = useMemo(() => layOut(plans), [plans]);
  const editor: Editor = {
    ...useMemo(() => evaluate(layout, draft), [layout, draft]),
    lastYear: lastYear.value ?? [],
    isReadOnly: !mayWrite || writes.isBusy,
    change(update) {
      if (writes.isBusy) return;
      // Hides Retry, which would send the outdated edits.
      writes.dismiss();
      setDraft(update);
    },
  };

  const [place, setPlace] = useState<{ readonly tab: Tab; readonly cell?: Cell }>({ tab: 'Cost sharing' });
  useLayoutEffect(() => place.cell && document.getElementById(toCellId(place.cell))?.focus(), [place]);
  const remove = () => {
    const what = plans.length > 1 ? `all ${count(plans.length, 'variant')} of this plan` : 'this plan';
    if (!confirm(`Delete ${what}? Quotes stop showing it at once. You can undo this.`)) return;
    void writes.run(
      'Deleted',
      toDeleteSteps(
        openStore(),
        plans.map((plan) => plan.objectId),
      ),
    );
  };
  return (
    <>
      <PlanBand
        objectId={objectId}
        plans={plans}
        onDelete={mayWrite ? remove : undefined}
        isPending={isDirty(draft) || writes.isBusy}
      />
      <div class="overlap two">
        <div>
          <Failure of={{ value: plans, error, isOld: false, retry: reload }} />
          {plans.length === 0 ? (
            <p class="card part">No plan has this ID. If it was deleted, you can undo that in its history.</p>
          ) : (
            <Tabs
              editor={editor}
              tab={place.tab}
              onTab={(tab) => setPlace({ tab })}
              onLastYear={toPriorYearId(objectId) === undefined ? undefined : setShowsLastYear}
              note={
                lastYear.error ??
                (lastYear.value?.length === 0 ? 'No plan of last year has this ID.' : undefined)
              }
            />
          )}
        </div>
        <div>
          {plans.length > 0 && (
            <FindingList
              editor={editor}
              onShow={(cell) => setPlace({ tab: isRateField(cell.field) ? 'Rates' : 'Cost sharing', cell })}
            />
          )}
          <History
            objectId={objectId}
            plans={plans}
            changeToken={changeToken}
            onUndo={editor.isReadOnly ? undefined : writes.undo}
          />
        </div>
      </div>
      <SaveBar editor={editor} writes={writes} onConflict={reload} />
      <Sheet id="copy" label="Copy this plan" done="Cancel">
        <CreateForm originals={plans} />
      </Sheet>
    </>
  );
}
