/** The user's unsaved edits, and how they merge with changes that others have saved meanwhile. */
import type { Price } from '../../../plan/care/cost-sharing.ts';
import { toServiceCode } from '../../../plan/care/service-codes.ts';
import { namedServices } from '../../../plan/care/service-words.ts';
import { findKind } from '../../../plan/kind.ts';
import type { Plan } from '../../../plan/types.ts';
import { toBenefitField, toLinkedFields } from './cost-fields.ts';
import { type Field, isSame, showValue } from './field.ts';

/** One value of one variant. */
export interface Edit {
  readonly field: Field;
  readonly objectId: string;
  /** The value that the user saw before editing. */
  readonly from: unknown;
  readonly to: unknown;
  /** The values of the field's parts at that time. */
  readonly parts?: readonly unknown[] | undefined;
  /** Whether the user has chosen this edit over somebody else's change. */
  readonly isSettled?: boolean;
  /** All variants of the cell that it was typed into. */
  readonly cellIds?: readonly string[];
}

/** An edit of a value that somebody else has also changed. */
export interface Conflict extends Edit {
  readonly theirs: unknown;
}

export interface Cell {
  readonly field: Field;
  readonly objectIds: readonly string[];
}

/** Input that could not be parsed. */
export interface Typo extends Cell {
  readonly text: string;
  readonly error: string;
}

export interface Draft {
  readonly edits: readonly Edit[];
  readonly typos: readonly Typo[];
}

export const emptyDraft: Draft = { edits: [], typos: [] };

export const isDirty = ({ edits, typos }: Draft): boolean => edits.length + typos.length > 0;

export const isIn = ({ field, objectIds }: Cell, edit: Pick<Edit, 'field' | 'objectId'>): boolean =>
  edit.field.key === field.key && objectIds.includes(edit.objectId);

export const findTypo = ({ typos }: Draft, cell: Cell): Typo | undefined =>
  typos.find(({ field, objectIds }) => objectIds.some((objectId) => isIn(cell, { field, objectId })));

/** Returns a plan with its edits, whatever they replace. */
export const applyEdits = (plan: Plan, edits: readonly Edit[]): Plan =>
  edits
    .filter(({ objectId }) => objectId === plan.objectId)
    // Shorter keys first, so that a service is added before its amounts.
    .toSorted((a, b) => a.field.key.length - b.field.key.length)
    .reduce(applyEdit, plan);

/** If somebody else has removed the service, the edit restores it with its former parts. */
function applyEdit(plan: Plan, { field, to, parts = [] }: Edit): Plan {
  const missing = field.read(plan) === undefined ? (field.parts ?? []) : [];
  return missing.reduce((edited, part, at) => part.write(edited, parts[at]), field.write(plan, to));
}

const readParts = ({ parts }: Field, plan: Plan) => parts?.map((part) => part.read(plan));

/** Returns the edits whose stored value is now neither what the user saw nor what they typed. */
export function findConflicts(current: Plan, edits: readonly Edit[]): Conflict[] {
  return edits.flatMap((edit) => {
    const theirs = edit.field.read(current);
    const removesTheirs =
      edit.to === undefined && !edit.isSettled && !isSame(readParts(edit.field, current), edit.parts);
    const isChanged = removesTheirs || !isSame(theirs, edit.from);
    const isConflict = edit.objectId === current.objectId && isChanged && !isSame(theirs, edit.to);
    return isConflict ? { ...edit, theirs } : [];
  });
}

/** Resolves a conflict: either the edit replaces the other person's value, or its whole cell is reverted. */
export function settle(draft: Draft, plans: readonly Plan[], conflict: Conflict, keepsMine: boolean): Draft {
  const { field, objectId, cellIds = [objectId], theirs } = conflict;
  if (!keepsMine) return putBack(draft, plans, { field, objectIds: cellIds });
  const isIt = (edit: Edit) => isIn({ field, objectIds: [objectId] }, edit);
  return {
    ...draft,
    edits: draft.edits.map((edit) => (isIt(edit) ? { ...edit, from: theirs, isSettled: true } : edit)),
  };
}

function without(draft: Draft, cell: Cell): Draft {
  const typo = findTypo(draft, cell);
  return {
    edits: draft.edits.filter((edit) => !isIn(cell, edit)),
    typos: draft.typos.filter((each) => each !== typo),
  };
}

function set(draft: Draft, plans: readonly Plan[], cell: Cell, toValue: (plan: Plan) => unknown): Draft {
  const { field, objectIds } = cell;
  const { edits, typos } = without(draft, cell);
  const added = plans
    .filter(({ objectId }) => objectIds.includes(objectId))
    .map((plan) => ({
      field,
      objectId: plan.objectId,
      from: field.read(plan),
      to: toValue(plan),
      parts: readParts(field, plan),
      cellIds: objectIds,
    }))
    .filter(({ from, to }) => !isSame(from, to));
  return { edits: [...edits, ...added], typos };
}

/** Keeps the hidden variant 02 in step: it covers at no charge whatever variant 01 covers. */
function followCoverage(draft: Draft, plans: readonly Plan[], { field, objectIds }: Cell): Draft {
  const [standard, free] = ['01', '02'].map((variant) =>
    plans.find((plan) => findKind(plan).variant === variant),
  );
  if (!field.key.startsWith('/benefits/') || !standard || !free) return draft;
  if (!objectIds.includes(standard.objectId) || objectIds.includes(free.objectId)) return draft;
  const edited = [standard, free].map((plan) => applyEdits(plan, draft.edits));
  // Fields with such a key always hold a price.
  const [before, after, own] = [standard, ...edited].map((plan) => field.read(plan) as Price | undefined);
  // Keeps what was typed into variant 02's own column.
  if (own?.covered === after?.covered) return draft;
  const price = after?.covered ? { covered: true, copay: 0, deductibleApplies: 'no' } : after;
  const isKept = before?.covered === after?.covered;
  return set(draft, plans, { field, objectIds: [free.objectId] }, (plan) =>
    isKept ? field.read(plan) : price,
  );
}

/** @param plans the variants as they are stored, here and below */
export const setCell = (draft: Draft, plans: readonly Plan[], cell: Cell, value: unknown): Draft =>
  followCoverage(
    set(draft, plans, cell, () => value),
    plans,
    cell,
  );

export function putBack(draft: Draft, plans: readonly Plan[], cell: Cell): Draft {
  const isAdded = draft.edits.some((edit) => isIn(cell, edit) && edit.from === undefined);
  // Reverting a newly added service also removes its amounts.
  const isPart = ({ field }: Pick<Cell, 'field'>) => isAdded && field.key.startsWith(`${cell.field.key}/`);
  const { edits, typos } = without(draft, cell);
  const left = {
    edits: edits.filter((edit) => !(isPart(edit) && cell.objectIds.includes(edit.objectId))),
    typos: typos.filter((typo) => !isPart(typo)),
  };
  return followCoverage(left, plans, cell);
}

export function typeInto(draft: Draft, plans: readonly Plan[], cell: Cell, typed: string): Draft {
  const { field, objectIds } = cell;
  const text = typed.trim();
  const plan = plans.find(({ objectId }) => objectIds.includes(objectId));
  const stored = plan && field.read(plan);
  // Unchanged text keeps the stored value, which may not be parseable.
  if (stored !== undefined && text === showValue(field, stored)) return putBack(draft, plans, cell);
  const reading = field.parse(text, stored);
  if ('value' in reading) return setCell(draft, plans, cell, reading.value);
  return { ...draft, typos: [...without(draft, cell).typos, { ...cell, text: typed, error: reading.error }] };
}

/** Removes a service from all variants, with what was typed for it. */
export function removeService({ edits, typos }: Draft, plans: readonly Plan[], field: Field): Draft {
  const isOther = (each: { readonly field: Field }) => !`${each.field.key}/`.startsWith(`${field.key}/`);
  const cell = { field, objectIds: plans.map(({ objectId }) => objectId) };
  return setCell({ edits: edits.filter(isOther), typos: typos.filter(isOther) }, plans, cell, undefined);
}

export interface NewService {
  readonly name: string;
  /** The price of a benefit, or the copay of a linked service. */
  readonly price: string;
  /** Only a linked service has these. Without an ID, it is named after the plan. */
  readonly linked?: { readonly deductible: string; readonly objectId: string } | undefined;
}

/** Adds a service to all variants. Returns a text if that is not possible. */
export function addService(draft: Draft, plans: readonly Plan[], service: NewService): Draft | string {
  const { name, price, linked } = service;
  const code =
    namedServices.find((each) => each.name.toLowerCase() === name.toLowerCase())?.code ?? toServiceCode(name);
  const fields: readonly Field[] = linked
    ? toLinkedFields(linked.objectId || `:service-${code}`, name)
    : [toBenefitField(code, { name, code })];
  if (plans.some((plan) => fields[0]?.read(applyEdits(plan, draft.edits)) !== undefined))
    return `The plan already has this service. Change its row instead.`;
  const objectIds = plans.map(({ objectId }) => objectId);
  const texts = linked ? [name, price, linked.deductible] : [price];
  let added = draft;
  for (const [at, field] of fields.entries()) {
    const reading = field.parse(texts[at] ?? '', undefined);
    if ('error' in reading) return `${field.name}: ${reading.error}`;
    added = setCell(added, plans, { field, objectIds }, reading.value);
    const free = plans.find((plan) => findKind(plan).variant === '02');
    if (free === undefined || typeof reading.value === 'string' || price.toLowerCase() === 'not covered')
      continue;
    added = typeInto(added, plans, { field, objectIds: [free.objectId] }, '$0');
  }
  return added;
}
