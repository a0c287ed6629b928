import { listCustomChildren, nameChild } from '../../../src/plan/custom.ts';
import { labelField, readLabel } from '../../../src/plan/sync-label.ts';
import type { Plan } from '../../../src/plan/types.ts';
import { Field } from '../../ui/field.tsx';
import { openSheet, Sheet } from '../../ui/sheet.tsx';
import { CellInput } from './cell.tsx';
import { nameVariant } from './columns.ts';
import {
  addCustomField,
  customTypes,
  findCustomType,
  listCustomFields,
  showCustom,
} from './custom-fields.ts';
import type { Editor } from './editor.ts';
import { Form, TextField } from './form.tsx';
import { RemoveButton } from './remove-button.tsx';

/** Custom fields belong to one variant, so variants never share a row here. */
export function CustomTable({ editor }: { readonly editor: Editor }) {
  return (
    <>
      {editor.plans.map((plan, at) => (
        <VariantFields key={plan.objectId} editor={editor} plan={plan} edited={editor.edited[at] ?? plan} />
      ))}
      <div class="row foot">
        {!editor.isReadOnly && <AddCustomField editor={editor} />}
        <small class="push">Custom fields are never published. Edit those of a benefit under JSON.</small>
      </div>
    </>
  );
}

function VariantFields(props: { readonly editor: Editor; readonly plan: Plan; readonly edited: Plan }) {
  const { editor, plan, edited } = props;
  const fields = listCustomFields([plan, edited]);
  const ofChildren = listCustomChildren(edited).flatMap((child) =>
    Object.entries(child.custom ?? {}).map(([name, value]) => ({ child, name, value })),
  );
  const [source] = readLabel(edited) ?? [];
  if (fields.length + ofChildren.length === 0 && source === undefined) return null;
  const column = { title: nameVariant(plan.objectId), objectIds: [plan.objectId], plan };
  const hasVariants = editor.plans.length > 1;
  const toLabel = (name: string) => (hasVariants ? `${name}, ${column.title}` : name);
  return (
    <table class="details custom" aria-label={toLabel('Custom fields')}>
      {hasVariants && <caption class="intro">{column.title}</caption>}
      <tbody>
        {fields.map((field) => (
          <tr key={field.key}>
            <th scope="row">
              <RemoveButton
                editor={editor}
                field={field}
                objectIds={column.objectIds}
                label={toLabel(field.name)}
              />
              {field.name} <small>{findCustomType(field.read(edited) ?? field.read(plan))}</small>
            </th>
            <td>
              <CellInput editor={editor} field={field} column={column} label={toLabel(field.name)} />
            </td>
          </tr>
        ))}
        {source !== undefined && (
          <tr>
            <th scope="row">
              {labelField} <small>Set by planbase sync</small>
            </th>
            <td class="read-only">{source}</td>
          </tr>
        )}
        {ofChildren.map(({ child, name, value }) => (
          <tr key={`${child.objectId} ${name}`}>
            <th scope="row">
              {nameChild(child)}: {name} <small>{findCustomType(value)}</small>
            </th>
            <td class="read-only">{showCustom(value)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function AddCustomField({ editor: { plans, draft, change } }: { readonly editor: Editor }) {
  const add = (text: (name: string) => string, form: HTMLFormElement) => {
    const plan = plans.length === 1 ? plans[0] : plans.find(({ objectId }) => objectId === text('variant'));
    if (plan === undefined) throw new Error('Choose a variant.');
    const type = customTypes.find((each) => each === text('type')) ?? 'Text';
    const added = addCustomField(draft, plan, { name: text('name'), type, text: text('value') });
    if (typeof added === 'string') throw new Error(added);
    change(() => added);
    form.closest('dialog')?.close();
  };
  return (
    <>
      <button type="button" class="link" onClick={() => openSheet('add-custom')}>
        Add a custom field
      </button>
      <Sheet id="add-custom" label="Add a custom field" done="Cancel">
        <Form action="Add" onSubmit={add}>
          {plans.length > 1 && (
            <Field for="custom-variant" label="Variant">
              <select id="custom-variant" name="variant">
                {plans.map(({ objectId }) => (
                  <option key={objectId} value={objectId}>
                    {nameVariant(objectId)}
                  </option>
                ))}
              </select>
            </Field>
          )}
          <TextField id="custom-name" name="name" label="Name" placeholder="starRating" required />
          <Field for="custom-type" label="Type">
            <select id="custom-type" name="type">
              {customTypes.map((type) => (
                <option key={type}>{type}</option>
              ))}
            </select>
          </Field>
          <TextField id="custom-value" name="value" label="Value" required />
        </Form>
      </Sheet>
    </>
  );
}
