import { expect, test } from 'bun:test';
import { countTerms } from '../cost/phrases.ts';
import { addWordForms, maxAddedTerms } from './add-forms.ts';
import { separateParts, varyPlurals } from './forms.ts';

test.each([
  ['crutch', 'crutches'],
  ['rash', 'rashes'],
  ['class', 'classes'],
  ['box', 'boxes'],
  ['lens', 'lenses'],
  ['fee', 'fees'],
  ['shoe', 'shoes'],
  ['prosthesis', 'prostheses'],
])('%s and %s are forms of each other', (singular, plural) => {
  expect(varyPlurals(singular)).toEqual([singular, plural]);
  expect(varyPlurals(plural)).toEqual([plural, singular]);
});

test('a phrase in parts keeps its possessives and thousands', () => {
  expect(separateParts("Kid's check-up (e.g., O'Shea) $2,500.50")).toBe(
    "Kid's check up (e g., O Shea) $2,500 50",
  );
});

test.each([
  { match: { name: 'primary care visits plus rx' } },
  { match: { words: 'blue cross' } },
  { multi_match: { query: 'Blue Cross', fields: ['issuer', 'actorName'] } },
  { multi_match: { query: 'crutch', fields: ['name'], fuzziness: 1 } },
])('no word forms are added to the query %j', (query) => {
  expect(addWordForms({ query })).toEqual({ query });
});

test('the other forms of all texts together add a limited number of terms', () => {
  const query = 'box x-ray '.repeat(5).trim();
  const should = Array.from({ length: 20 }, () => ({ match_phrase: { name: { query } } }));
  const sent = JSON.stringify(addWordForms({ query: { bool: { should } } }));
  const texts = Array.from(sent.matchAll(/"query":"([^"]+)"/g), ([, text = '']) => text);
  const added = texts.filter((text) => text !== query);
  expect(texts.length - added.length).toBe(should.length);
  expect(added.reduce((sum, text) => sum + countTerms(text, false), 0)).toBeWithin(1, maxAddedTerms + 1);
});
