import { useMemo, useState } from 'preact/hooks';
import { Field } from '../../../ui/field.tsx';
import { saveFile } from '../../../ui/worker/ask.ts';
import { nameVariant } from '../columns.ts';
import type { Editor } from '../editor.ts';
import { emptyDraft, isDirty } from '../edits.ts';
import type { Writes } from '../use-writes.tsx';
import { JsonBox } from './box.tsx';
import { toText } from './text.ts';

/** One variant as the API stores it. Either its text or the cells have unsaved edits, never both. */
export function JsonTab(props: {
  readonly objectId: string;
  readonly editor: Editor;
  readonly writes: Writes;
}) {
  const { draft, edited, jsonOutcome, isReadOnly, change } = props.editor;
  const { json } = draft;
  const [chosen, choose] = useState(json?.objectId ?? props.objectId);
  const plan = edited.find(({ objectId }) => objectId === chosen) ?? edited[0];
  const stored = useMemo(() => (plan === undefined ? '' : toText(plan)), [plan]);
  const { objectId, base, text } = json ?? { objectId: plan?.objectId ?? chosen, base: stored, text: stored };
  const hasCellEdits = json === undefined && isDirty(draft);
  const download = () => saveFile(new Blob([`${text}\n`], { type: 'application/json' }), `${objectId}.json`);
  return (
    <>
      <div class="row intro">
        {edited.length > 1 && (
          <Field for="json-variant" label="Variant">
            <select
              id="json-variant"
              value={objectId}
              disabled={json !== undefined}
              onChange={({ currentTarget }) => choose(currentTarget.value)}
            >
              {edited.map((each) => (
                <option key={each.objectId} value={each.objectId}>
                  {nameVariant(each.objectId)}
                </option>
              ))}
            </select>
          </Field>
        )}
        <p class="soft">
          {hasCellEdits
            ? 'This includes your unsaved changes. Save or discard them to edit the JSON.'
            : edited.length > 1 && 'An edit here changes only this variant.'}
        </p>
        <button type="button" class="link push" onClick={download}>
          Download (.json)
        </button>
      </div>
      <JsonBox
        text={text}
        mistake={jsonOutcome?.mistake}
        writes={props.writes}
        isEdited={json !== undefined}
        isReadOnly={isReadOnly || hasCellEdits}
        onInput={(typed) =>
          change(() =>
            typed === base ? emptyDraft : { ...emptyDraft, json: { objectId, base, text: typed } },
          )
        }
      />
    </>
  );
}
