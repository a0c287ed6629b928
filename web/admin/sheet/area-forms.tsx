/** The forms for a new rating area, and for the counties of one. */
import { useState } from 'preact/hooks';
import { readDay } from '../../../files/sheets/cells.ts';
import { present } from '../../../src/plan/rates/make.ts';
import { toState } from '../../../src/plan/states.ts';
import type { Plan } from '../../../src/plan/types.ts';
import { useLoaded } from '../../api.ts';
import { Field } from '../../ui/field.tsx';
import { Loaded } from '../../ui/parts.tsx';
import { type Column, groupAlike } from './columns.ts';
import { stateField } from './detail-fields.ts';
import { askAbout } from './doubts.ts';
import { type Editor, toCell } from './editor.ts';
import { setCell } from './edits.ts';
import { Form, TextField } from './form.tsx';
import { addArea, listRateShapes } from './new-area.ts';
import type { RateField } from './rate-fields.ts';
import { readRate } from './rate-slots.ts';

const loadCountyList = () => import('./county-list.ts');

function CountyField(props: { readonly name: string; readonly label: string; readonly text?: string }) {
  const id = `area-${props.name}`;
  return (
    <Field for={id} label={props.label}>
      <textarea
        id={id}
        name={props.name}
        rows={4}
        defaultValue={props.text}
        aria-describedby={`${id}-hint`}
        required
      />
      <small id={`${id}-hint`}>
        Names or FIPS codes, or “all”. For part of a county, use a line such as “Harris: 77004 77005”.
      </small>
    </Field>
  );
}

function readOptionalDay(text: string): string | undefined {
  const question = askAbout(text, 'date');
  if (question !== undefined) throw new Error(question);
  const day = readDay(text);
  if (text !== '' && day === undefined)
    throw new Error(`“${text}” is not a date. Enter one such as 2027-04-01.`);
  return day;
}

/** @param props.plan any variant, with its edits */
export function NewAreaForm({ editor, plan }: { readonly editor: Editor; readonly plan: Plan }) {
  const { plans, draft, change } = editor;
  const [state, setState] = useState(plan.state);
  const shapes = listRateShapes({ ...plan, ...present({ state }) });
  const add = async (text: (name: string) => string, form: HTMLFormElement) => {
    const [rate, shape] = [readRate(text('rate')), shapes[Number(text('shape'))]];
    if (state === undefined) throw new Error('Enter a state, such as TX.');
    if (!/^\d{1,4}$/.test(text('number'))) throw new Error('Enter the rating area’s number, such as 10.');
    if (rate === undefined || shape === undefined) throw new Error('Enter a rate, such as $412.50.');
    const area = {
      ratingArea: Number(text('number')),
      ...(await loadCountyList()).readCountyList(text('counties'), state),
      ...present({
        validFrom: readOptionalDay(text('from')),
        validTo: readOptionalDay(text('to')),
        lastAge: shape.lastAge,
      }),
    };
    const added = addArea(draft, plans, area, shape.fill(rate));
    const cell = { field: stateField, objectIds: plans.map(({ objectId }) => objectId) };
    form.closest('dialog')?.close();
    change(() => (state === plan.state ? added : setCell(added, plans, cell, state)));
  };
  return (
    <Form action="Add" onSubmit={add}>
      {plan.state === undefined && (
        <TextField
          id="area-state"
          name="state"
          label="State"
          placeholder="TX"
          required
          onInput={({ currentTarget }) => setState(toState(currentTarget.value.trim()))}
        />
      )}
      <TextField id="area-number" name="number" label="Rating area number" placeholder="1" required />
      <CountyField name="counties" label="Counties" />
      <TextField id="area-rate" name="rate" label="Monthly rate at age 21" placeholder="$412.50" required />
      <Field for="area-shape" label="The other rates">
        <select key={shapes.length} id="area-shape" name="shape">
          {shapes.map(({ label }, at) => (
            <option key={label} value={at}>
              {label}
            </option>
          ))}
        </select>
      </Field>
      <details>
        <summary>Only for part of the year</summary>
        <TextField id="area-from" name="from" label="First day" />
        <TextField id="area-to" name="to" label="Last day" />
      </details>
    </Form>
  );
}

/** The off-exchange variant may be sold in more counties, so there is a list for each group of variants that agree. */
export function CountiesForm(props: {
  readonly editor: Editor;
  readonly column: Column;
  readonly field: RateField;
}) {
  const { plans, edited, draft, change } = props.editor;
  const { places } = props.field;
  const variants = edited.filter(({ objectId }) => props.column.objectIds.includes(objectId));
  const groups = groupAlike(variants, [places]);
  const state = variants[0]?.state;
  const loaded = useLoaded(loadCountyList, '');
  if (state === undefined) return <p>First enter the plan’s state, under “Name and documents”.</p>;
  const apply = async (text: (name: string) => string, form: HTMLFormElement) => {
    const { readCountyList } = await loadCountyList();
    const next = groups.reduce(
      (last, group, at) =>
        setCell(last, plans, toCell(places, group), readCountyList(text(`list-${at}`), state)),
      draft,
    );
    form.closest('dialog')?.close();
    change(() => next);
  };
  return (
    <Loaded of={loaded}>
      {({ writeCountyList }) => (
        <Form action="Change" onSubmit={apply}>
          {groups.map(({ title, plan }, at) => (
            <CountyField
              key={title}
              name={`list-${at}`}
              label={groups.length > 1 ? `Counties, ${title}` : 'Counties'}
              text={writeCountyList(places.read(plan) ?? {}, state)}
            />
          ))}
        </Form>
      )}
    </Loaded>
  );
}
