import { useState } from 'preact/hooks';
import { nameSteps } from '../../../src/plan/custom-text.ts';
import { labelField, readLabel } from '../../../src/plan/sync-label.ts';
import { openSheet, Sheet } from '../../ui/sheet.tsx';
import { nameVariant } from './columns.ts';
import { toAnchor } from './custom-buttons.tsx';
import { listCustomFields, planCustomField } from './custom-fields.ts';
import { CustomForm, type Target } from './custom-form.tsx';
import { listMembers } from './custom-nodes.ts';
import { findRootNode, findShownSlot, type Place, toLabel } from './custom-place.ts';
import { Columns, Rows } from './custom-rows.tsx';
import type { Editor } from './editor.ts';

/** Custom fields belong to one variant, so variants never share a row here. */
export function CustomTable({ editor }: { readonly editor: Editor }) {
  const [target, setTarget] = useState<Target>();
  const ask = (next: Target | undefined) => {
    setTarget(next);
    openSheet('add-custom');
  };
  const places = editor.plans.flatMap((plan, at) =>
    listCustomFields(editor.edited[at] ?? plan).map(
      (field): Place => ({
        editor,
        plan,
        field,
        misfits: editor.misfits.filter(
          (each) => each.field.key === field.key && each.objectIds.includes(plan.objectId),
        ),
        onAdd: (outer) => ask({ owner: { plan, field }, outer }),
      }),
    ),
  );
  return (
    <>
      {editor.schemaError !== undefined && (
        <p class="callout warn" role="status">
          Your organization’s schema could not be loaded, so values are checked only when you save.{' '}
          {editor.schemaError}
        </p>
      )}
      {places.map((place) => (
        <OwnerTable key={`${place.plan.objectId} ${place.field.key}`} place={place} />
      ))}
      <div class="row foot">
        {!editor.isReadOnly && (
          <button type="button" class="link" onClick={() => ask(undefined)}>
            Add a custom field
          </button>
        )}
        <small class="push">Custom fields are private, unless a search key shows them.</small>
        <Sheet id="add-custom" label={nameForm(target)} done="Cancel">
          <CustomForm editor={editor} target={target} />
        </Sheet>
      </div>
    </>
  );
}

function nameForm(target: Target | undefined): string {
  if (target === undefined) return 'Add a custom field';
  const { type, steps } = target.outer;
  return `Add ${type === 'List' ? 'an item' : 'a field'} to ${nameSteps(steps)}`;
}

/** A plan shows every field of its schema. Of its many benefits and services, only those that use `custom` do. */
function OwnerTable({ place }: { readonly place: Place }) {
  const { editor, plan, field, misfits } = place;
  const root = findRootNode(editor, place);
  const isPlan = field === planCustomField;
  const nodes = listMembers(root).map((node) =>
    isPlan ? { ...node, look: editor.findLook(`${node.steps[0]}`) } : node,
  );
  const [source] = (isPlan && readLabel(plan)) || [];
  const isUsed =
    misfits.some(({ isNew }) => isNew) ||
    findShownSlot(place) !== undefined ||
    nodes.some(({ value, stored }) => (value ?? stored) !== undefined);
  const [wasUsed, setUsed] = useState(isUsed);
  // The table must stay while its only value is retyped.
  if (isUsed && !wasUsed) setUsed(true);
  if (source === undefined && (nodes.length === 0 || !(isPlan || isUsed || wasUsed))) return null;
  const titles = [
    ...(editor.plans.length > 1 ? [nameVariant(plan.objectId)] : []),
    ...(field.origin.owner === 'plan' ? [] : [field.origin.name]),
  ];
  return (
    <table class="details custom" aria-label={toLabel(place, root)} {...toAnchor(place, root)}>
      {titles.length > 0 && <caption class="intro">{titles.join(': ')}</caption>}
      <Columns />
      <tbody>
        <Rows place={place} nodes={nodes} />
        {source !== undefined && (
          <tr>
            <th scope="row">
              {labelField} <small>Set by planbase sync</small>
            </th>
            <td class="read-only">{source}</td>
          </tr>
        )}
      </tbody>
    </table>
  );
}
