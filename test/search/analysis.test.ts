import { expect, test } from 'bun:test';
import { analysis } from '../../src/es/analysis.ts';
import { send } from '../support/indices.ts';
import { call } from '../support/planbase.ts';
import { createPlans } from '../support/searchable.ts';
import { makeOrg } from './own-org.ts';

const names = [
  'Ash $2,500 Gold',
  'Elm 500 Gold',
  'Oak 1,500,000 Gold',
  'Fir 20,5000',
  'Rx 10,50,900',
  'Rx 700,800,60',
  'Areas 750,751,752 North',
  'Yew 3,400ded',
  'Rx 15,45,100 Plus',
  'Max $125,751 or 751,000',
  'Pine $6,300,80%',
];
const { plan, headers } = await makeOrg();
await createPlans(
  names.map((planName, at) => plan(`${at}`, { planName })),
  headers,
);

test.each([
  ['gold 500', 'Elm 500 Gold'],
  ['gold 2500', 'Ash $2,500 Gold'],
  ['$2,500', 'Ash $2,500 Gold'],
  ['1500000', 'Oak 1,500,000 Gold'],
  ['5000', 'Fir 20,5000'],
  ['125,751', 'Max $125,751 or 751,000'],
  ['750,751,752', 'Areas 750,751,752 North'],
  ['6300', 'Pine $6,300,80%'],
  ['15,45,100', 'Rx 15,45,100 Plus'],
])('the search text "%s" lists only the plan %s', async (q, planName) => {
  const answer = await call('GET', `/v1/plans?${new URLSearchParams({ q })}`, { headers });
  expect(await answer.json()).toMatchObject({ items: [{ planName }] });
});

test.each([
  ['751', 'Areas 750,751,752 North'],
  ['900', 'Rx 10,50,900'],
  ['700', 'Rx 700,800,60'],
])('a match for %s finds that number in the list %s', async (text, planName) => {
  const body = { query: { match: { planName: text } } };
  const answer = await call('POST', '/v1/search', { headers, body });
  expect(await answer.json()).toMatchObject({ hits: [{ source: { planName } }] });
});

test.each(names)('%s finds itself as a phrase', async (planName) => {
  const body = { query: { match_phrase: { planName } } };
  const answer = await call('POST', '/v1/search', { headers, body });
  expect(await answer.json()).toMatchObject({ hits: [{ source: { planName } }] });
});

test('the reading of a phrase keeps a number whole if letters follow it', async () => {
  const answer = await call('GET', '/v1/plans?q=3,400ded&include=reading', { headers });
  expect(await answer.json()).toMatchObject({ items: [{ planName: 'Yew 3,400ded' }] });
});

// Official distributions implement every option.
const isLocal = JSON.stringify(await send('GET', '/_nodes/plugins')).includes('"classname":"Analysis"');

test.if(isLocal).each([
  ['language', { filter: [{ type: 'stemmer', language: 'english' }] }],
  ['language', { filter: [{ type: 'stemmer' }] }],
  ['split_on_numerics', { filter: [{ ...analysis.filter.parts, split_on_numerics: true }] }],
  ['protected_words', { filter: [{ ...analysis.filter.parts, protected_words: ['x_ray'] }] }],
  ['preserve_original', { filter: [{ type: 'asciifolding', preserve_original: true }] }],
  ['flags', { char_filter: [{ ...analysis.char_filter.accents, flags: 'CASE_INSENSITIVE' }] }],
])('the local Elasticsearch names the option %s when it refuses %j', async (option, filters) => {
  const request = { tokenizer: 'standard', text: 'x-rays', ...filters };
  await expect(send('POST', '/_analyze', request)).rejects.toThrow(`[${option}]`);
});
