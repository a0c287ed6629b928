import { useMemo } from 'preact/hooks';
import { preparePasted } from '../actions.ts';
import { emptyDraft } from '../edits.ts';
import { openCreated } from '../open-created.ts';
import { useDraft } from '../use-draft.ts';
import { useWrites, WriteReport } from '../use-writes.tsx';
import { JsonBox } from './box.tsx';
import { readText } from './text.ts';

/** Creates a plan from its JSON, and opens it. */
export function PasteForm() {
  const { draft, setDraft } = useDraft('pasted plan');
  const writes = useWrites('pasted plan', async (_, [first]) => {
    setDraft(() => emptyDraft);
    if (first !== undefined) await openCreated(first);
  });
  const text = draft.json?.text ?? '';
  const { plan, mistake } = useMemo(() => (text === '' ? undefined : readText(text)), [text]) ?? {};
  const edit = (typed: string) => {
    writes.dismiss();
    setDraft(() =>
      typed === '' ? emptyDraft : { ...emptyDraft, json: { objectId: '', base: '', text: typed } },
    );
  };
  return (
    <>
      <JsonBox
        text={text}
        mistake={mistake}
        writes={writes}
        isEdited={text !== ''}
        isReadOnly={writes.isLocked}
        onInput={edit}
      />
      <WriteReport writes={writes} showsJson />
      <button
        type="button"
        class="go"
        disabled={plan === undefined || writes.isLocked}
        onClick={() => plan && writes.run('Created', () => preparePasted(plan))}
      >
        Add this plan
      </button>
    </>
  );
}
