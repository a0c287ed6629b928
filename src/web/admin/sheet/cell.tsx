import { useId, useState } from 'preact/hooks';
import { findVariantInId } from '../../../plan/id.ts';
import type { Column } from './columns.ts';
import { type Editor, toCell } from './editor.ts';
import { type Cell, findTypo, isIn, putBack, typeInto } from './edits.ts';
import { type Field, showValue } from './field.ts';
import { findAbout } from './findings.ts';

export const toCellId = ({ field, objectIds }: Cell): string =>
  encodeURIComponent(`${field.key} ${objectIds[0]}`);

/** Moves up or down a column, as in a spreadsheet. */
function move(input: HTMLInputElement, step: number): void {
  const at = (each: Element) => each.closest('td')?.cellIndex;
  const inputs = [...(input.closest('tbody')?.querySelectorAll('input') ?? [])].filter(
    (each) => at(each) === at(input),
  );
  inputs[inputs.indexOf(input) + step]?.focus();
}

function Value({ text }: { readonly text: string }) {
  const [, amount = text, rest] = /^(.+?)(,? (?:after|then) deductible)$/.exec(text) ?? [];
  return (
    <>
      {amount}
      {rest && <small>{rest}</small>}
    </>
  );
}

/** A text box that, without the focus, shows its value as old → new. */
export function CellInput(props: {
  readonly editor: Editor;
  readonly field: Field;
  readonly column: Column;
  readonly label: string;
}) {
  const { editor, field, column } = props;
  const { plans, draft, change } = editor;
  const cell = toCell(field, column);
  const [typed, setTyped] = useState<string>();
  const noteId = useId();
  const edit = draft.edits.find((each) => isIn(cell, each));
  const typo = findTypo(draft, cell);
  const findings = findAbout(editor.findings, cell, plans);
  const value = field.read(
    editor.edited.find(({ objectId }) => objectId === (edit ?? column.plan).objectId) ?? column.plan,
  );
  const was = edit?.from === undefined ? undefined : field.show(edit.from);
  const earlier = editor.lastYear.find(({ objectId }) =>
    column.objectIds.some((id) => findVariantInId(id) === findVariantInId(objectId)),
  );
  const notes = [was && `Was ${was}.`, ...findings.map(({ text }) => text)];
  const press = (event: KeyboardEvent & { readonly currentTarget: HTMLInputElement }) => {
    const step = { ArrowDown: 1, ArrowUp: -1, Enter: event.shiftKey ? -1 : 1 }[event.key];
    if (step !== undefined) {
      event.preventDefault();
      move(event.currentTarget, step);
    } else if (event.key === 'Escape') {
      setTyped(undefined);
      change((last) => putBack(last, plans, cell));
    }
  };
  return (
    <>
      <div class={`cell ${typo || findings.length > 0 ? 'bad' : edit ? 'new' : ''}`}>
        <input
          id={toCellId(cell)}
          aria-label={props.label}
          aria-describedby={noteId}
          aria-invalid={typo !== undefined}
          autocomplete="off"
          readOnly={editor.isReadOnly}
          value={typed ?? typo?.text ?? (value === undefined ? '' : field.show(value))}
          onFocus={({ currentTarget }) => currentTarget.select()}
          onBlur={() => setTyped(undefined)}
          onKeyDown={press}
          onInput={({ currentTarget: { value: text } }) => {
            setTyped(text);
            change((last) => typeInto(last, plans, cell, text));
          }}
        />
        <span aria-hidden="true">
          {was !== undefined && (
            <del>
              <Value text={was} />
            </del>
          )}{' '}
          {edit || typo ? (
            <b>
              <Value text={typo?.text ?? showValue(field, value)} />
            </b>
          ) : (
            <Value text={showValue(field, value)} />
          )}
        </span>
        {(typo || findings.length > 0) && <i aria-hidden="true">!</i>}
      </div>
      <span id={noteId}>
        {typo && <small class="typo">{typo.error}</small>}
        <span hidden>{notes.filter(Boolean).join(' ')}</span>
        {earlier && (
          <small class="earlier">
            {earlier.planYear}: {showValue(field, field.read(earlier))}
          </small>
        )}
      </span>
    </>
  );
}
