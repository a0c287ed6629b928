import { expect, test } from 'bun:test';
import { makeRandom } from '../../workshop/chaos/random.ts';
import { createPlans } from '../support/searchable.ts';
import { makePhrase } from './everyday-phrases.ts';
import { makeOrg } from './own-org.ts';
import { openPhrasePlans } from './phrase-plans.ts';

const { plans, list, expectPhrasesAgree } = await openPhrasePlans();

test('at least 95 percent of phrases without a county list exactly the plans of the same filters', () =>
  expectPhrasesAgree({ hasCounties: false }));

test('an insurer that is not there finds nothing, whatever surrounds it', async () => {
  const random = makeRandom(2);
  for (const issuer of ['Zephyr Insurance', 'Humana', 'Providence Health Plan', 'Blue Cross of Idaho']) {
    const { q } = makePhrase({ ...random.pick(plans), issuer }, random, false);
    for (const text of [`${issuer} plans`, `${issuer} ${q}`])
      expect((await list({ q: text })).rows, text).toEqual([]);
  }
});

test.each([
  [{ q: 'rmm plans that cover therapy' }, { rows: [0] }],
  [{ q: 'bcbs hsa' }, { rows: [5] }],
  [{ q: 'bcbs hsa or non-hsa' }, { rows: expect.arrayContaining([5]) }],
  [{ q: 'savr plans for 2027' }, { rows: [2], meant: 'saver' }],
  [{ q: 'gold or silver', metalLevel: 'Silver,Bronze' }, { rows: [0, 6] }],
  [{ q: 'a1 '.repeat(85), sort: 'relevance' }, { rows: [] }],
  [{ sort: 'relevance' }, { status: 400 }],
])('a list with the parameters %j gives %j', async (query, expected) => {
  expect(await list(query)).toMatchObject(expected);
});

test('a whole name or ID puts its plan first', async () => {
  for (const [row, { objectId, planName }] of plans.entries()) {
    // "Heron" is also the ID of another plan, so that name is not searched.
    for (const q of planName === 'Heron' ? [objectId] : [objectId, planName.toUpperCase()])
      expect((await list({ q, sort: 'relevance' })).rows[0], q).toBe(row);
  }
});

test('relevance ranks by ID, name, words of the name, other words, beginnings, and services, on all pages', async () => {
  const query = { q: 'heron', sort: 'relevance', limit: '3' };
  const first = await list(query);
  const rest = await list({ ...query, limit: '9', cursor: first.cursor });
  expect([...first.rows, ...rest.rows]).toEqual([6, 5, 3, 4, 2, 1, 0]);
});

test('plans of another organization change neither a reading nor an order', async () => {
  const texts = ['heron', 'gold plans in texas', 'rmm', 'dallas', 'washington county', 'zephyr'];
  const ask = () => Promise.all(texts.map((q) => list({ q, sort: 'relevance', limit: '4' })));
  const before = await ask();
  const theirs = await makeOrg();
  await createPlans(
    texts.map((text, at) => theirs.plan(`${at}`, { planName: text, issuer: `${text} Mutual`, state: 'PA' })),
    theirs.headers,
  );
  expect(await ask()).toEqual(before);
});
