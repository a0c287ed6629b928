/** Adds and removes the fields and items of a `custom`. */
import { isObject, type Json } from '../../../src/lib/json/value.ts';
import { listShapeFaults, maxCustomFields, maxCustomItems } from '../../../src/plan/custom.ts';
import type { Steps } from '../../../src/plan/custom-text.ts';
import { labelField, readLabel } from '../../../src/plan/sync-label.ts';
import type { Plan } from '../../../src/plan/types.ts';
import { checkName } from './attribute-fields.ts';
import { type CustomField, planCustomField, toCustomSlot } from './custom-fields.ts';
import { readAt, toPointer, toSteps, writeAt } from './custom-steps.ts';
import { applyEdits, type Cell, type Draft, isIn, setCell, type Typo } from './edits.ts';

/** One `custom` of one variant. Variants never share it. */
export interface Owner {
  /** The variant as it is stored. */
  readonly plan: Plan;
  readonly field: CustomField;
}

export const toOwnerCell = ({ plan, field }: Owner): Cell => ({ field, objectIds: [plan.objectId] });

const readEdited = (draft: Draft, { plan, field }: Owner): Json =>
  field.read(applyEdits(plan, draft.edits)) ?? {};

/** @param move returns the new place of what was typed and could not be parsed; undefined to drop it */
function change(draft: Draft, owner: Owner, custom: Json, move: (steps: Steps) => Steps | undefined): Draft {
  const cell = toOwnerCell(owner);
  const { edits } = setCell(draft, [owner.plan], cell, custom);
  const typos = draft.typos.flatMap((typo): Typo | [] => {
    if (!typo.objectIds.some((objectId) => isIn(cell, { ...typo, objectId }))) return typo;
    const steps = move(toSteps(typo.slot?.key ?? ''));
    return steps === undefined ? [] : { ...typo, slot: toCustomSlot(steps) };
  });
  return { edits, typos };
}

const isWithin = (inner: Steps, outer: Steps): boolean => outer.every((step, at) => inner[at] === step);

/** Returns where a value is after an item has been inserted at `item`, or removed there. */
function shift(steps: Steps, item: Steps, by: 1 | -1): Steps {
  const depth = item.length - 1;
  const [own, index] = [steps[depth], item[depth]];
  if (typeof own !== 'number' || typeof index !== 'number' || own < index) return steps;
  return isWithin(steps, item.slice(0, depth)) ? steps.with(depth, own + by) : steps;
}

export const removeCustom = (draft: Draft, owner: Owner, steps: Steps): Draft =>
  change(draft, owner, writeAt(readEdited(draft, owner), steps, undefined), (typed) =>
    isWithin(typed, steps) ? undefined : shift(typed, steps, -1),
  );

/** Adds a field, or inserts an item at its index. Returns a text if that is not possible. */
export function addCustom(draft: Draft, owner: Owner, steps: Steps, value: Json): Draft | string {
  const edited = readEdited(draft, owner);
  const [outerSteps, step] = [steps.slice(0, -1), steps.at(-1)];
  const outer = readAt(edited, outerSteps);
  let custom: Json;
  if (typeof step === 'number' && Array.isArray(outer)) {
    if (outer.length >= maxCustomItems) return `A list can have up to ${maxCustomItems} items.`;
    custom = writeAt(edited, outerSteps, outer.toSpliced(step, 0, value));
  } else if (typeof step === 'string' && isObject(outer)) {
    const hasLabel =
      owner.field === planCustomField && outer === edited && readLabel(owner.plan) !== undefined;
    const refusal = checkNewName(step, [...Object.keys(outer), ...(hasLabel ? [labelField] : [])]);
    if (refusal !== undefined) return refusal;
    custom = writeAt(edited, steps, value);
  } else return 'This list or object no longer exists.';
  const [fault] = isObject(custom) ? listShapeFaults(custom, '') : [];
  if (fault !== undefined) return `“${toCustomSlot(toSteps(fault.pointer)).name}” ${fault.detail}.`;
  return change(draft, owner, custom, (typed) =>
    typeof step === 'string' && toPointer(typed) === toPointer(steps) ? undefined : shift(typed, steps, 1),
  );
}

function checkNewName(name: string, taken: readonly string[]): string | undefined {
  if (taken.includes(name)) return 'This field exists already. To give it another type, remove it first.';
  if (taken.length >= maxCustomFields)
    return `A plan, a benefit, or an object can have up to ${maxCustomFields} custom fields.`;
  return checkName(name);
}
