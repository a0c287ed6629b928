import { expect, test } from 'bun:test';
import { repeatField } from '../../../test/support/custom.ts';
import { addCustomField, toCustomField } from './custom-fields.ts';
import { readDraft, writeDraft } from './draft-text.ts';
import { emptyDraft, typeInto } from './edits.ts';
import { apply, edit, silver } from './sheet.fixture.ts';

const [first, ...others] = silver;

test.each([
  ['Text', '4.5', '4.5'],
  ['Number', '-4.5', -4.5],
  ['True or false', 'False', false],
  ['List', '["a, b", 3, true]', ['a, b', 3, true]],
  ['List', '[]', []],
])('the %s %s is added to one variant, and outlasts a reload', (type, text, value) => {
  const draft = readDraft(writeDraft(addCustomField(emptyDraft, first, { name: 'constructor', type, text })));
  expect(apply(silver, draft)).toEqual([{ ...first, custom: { constructor: value } }, ...others]);
});

test.each([
  ['Number', '4,5'],
  ['Number', '0815'],
  ['Number', '9007199254740993'],
  ['True or false', 'maybe'],
  ['List', 'a, b'],
  ['List', '[null]'],
  ['List', '[""]'],
  ['Text', ''],
])('a custom field of the type %s refuses the value "%s"', (type, text) => {
  expect(addCustomField(emptyDraft, first, { name: 'a', type, text })).toStartWith('Enter');
});

test.each([
  ['_org', 'begins with a letter'],
  ['f0', 'exists already'],
  ['more', 'up to 100'],
])('a full plan refuses the name %s with "%s"', (name, words) => {
  const full = { ...first, custom: repeatField(100, 1) };
  expect(addCustomField(emptyDraft, full, { name, type: 'Text', text: 'a' })).toContain(words);
});

test.each([
  ['1', '2', { a: '2' }],
  [1, '2', { a: 2 }],
  [1, 'two', { a: 1 }],
  [false, 'true', { a: true }],
  [1, '', undefined],
])('a field with %p keeps its type when %p is typed', (a, text, custom) => {
  const plans = [{ ...first, custom: { a } }];
  const draft = typeInto(emptyDraft, plans, { field: toCustomField('a'), objectIds: [first.objectId] }, text);
  expect(apply(plans, draft)[0].custom).toEqual(custom);
});

test('a new price keeps the fields of its benefit', () => {
  const custom = { copay: 1 };
  const plan = { ...first, benefits: first.benefits.map((benefit) => ({ ...benefit, custom })) };
  expect(edit([plan], { Acupuncture: '$5' })[0].benefits[0]).toMatchObject({ copay: 5, custom });
});
