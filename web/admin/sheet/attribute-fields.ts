/** The rows of "Attributes": texts that are published with a plan. The limits are those of `Attributes` in the contract. */
import { isCustomName } from '../../../src/plan/custom.ts';
import type { Plan } from '../../../src/plan/types.ts';
import { isVariant } from './columns.ts';
import { listDetailFields, toEntryField } from './detail-fields.ts';
import { applyEdits, type Draft, setCell } from './edits.ts';
import type { Field, Reading } from './field.ts';

const maxAttributes = 100;
const maxValueLength = 1_000;

/** Returns why an attribute or a custom field cannot have this name; undefined if it can. */
export function checkName(name: string): string | undefined {
  if (isCustomName(name)) return undefined;
  return 'A name begins with a letter, and has up to 64 letters, digits, underscores, and hyphens.';
}

/** An empty text removes a stored field. A new one needs a value, or its row would vanish while it is retyped. */
export function parseText(text: string, _shown?: unknown, stored?: unknown): Reading<string> {
  if (text === '') return stored === undefined ? { error: 'Enter a value.' } : { value: undefined };
  if ([...text].length > maxValueLength) return { error: 'A value can have up to 1,000 characters.' };
  // A cell's text box drops line breaks.
  if (/[\r\n]/.test(String(stored))) return { error: 'This value has several lines. Edit it under JSON.' };
  return { value: text };
}

export const toAttributeField = (name: string): Field => ({
  ...toEntryField('attributes', name, name, parseText),
  attribute: name,
});

/** Returns why an attribute has no row here; undefined if it has one. */
function explainExclusion(name: string, plans: readonly Plan[]): string | undefined {
  const detail = listDetailFields([]).find(({ key }) => key === `/attributes/${name}`);
  if (detail !== undefined) return `Enter this as “${detail.name}” under “Name and documents”.`;
  if (['variant', 'hiosPlanId'].includes(name) && plans.some(isVariant))
    return 'This attribute identifies the plan’s variants. Choose another name.';
  return undefined;
}

const listNames = ({ attributes = {} }: Plan): string[] => Object.keys(attributes);

/** Returns the rows that any of these plans has. */
export const listAttributeFields = (plans: readonly Plan[]): Field[] =>
  [...new Set(plans.flatMap(listNames))]
    .filter((name) => explainExclusion(name, plans) === undefined)
    .map(toAttributeField);

/** Adds an attribute to all variants. Returns a text if that is not possible. */
export function addAttribute(
  draft: Draft,
  plans: readonly Plan[],
  name: string,
  text: string,
): Draft | string {
  const nameError = checkName(name) ?? explainExclusion(name, plans);
  if (nameError !== undefined) return nameError;
  const namesByVariant = plans.map((plan) => listNames(applyEdits(plan, draft.edits)));
  if (namesByVariant.flat().includes(name))
    return 'The plan already has this attribute. Change its row instead.';
  if (namesByVariant.some(({ length }) => length >= maxAttributes))
    return `A plan can have up to ${maxAttributes} attributes.`;
  const reading = parseText(text);
  if ('error' in reading) return reading.error;
  const objectIds = plans.map(({ objectId }) => objectId);
  return setCell(draft, plans, { field: toAttributeField(name), objectIds }, reading.value);
}
