import { expect, test } from 'bun:test';
import { call } from '../support/planbase.ts';
import { createPlans } from '../support/searchable.ts';
import { makeOrg } from './own-org.ts';

const { object, plan, headers } = await makeOrg();
const names = ['North Star', 'Premier Saver', 'Extra Care', 'Blue Minnow', 'No Frills', 'Overlake 5000'];
const benefits = [{ ...object('drugs', 'benefit'), name: 'Non-Preferred Brand Drugs', covered: true }];
await createPlans(
  [
    // A reading sees only 50 names, and these come first by their IDs.
    ...Array.from({ length: 50 }, (_, at) => plan(`a${at}`, { planName: `Oak ${at}`, metalLevel: 'Silver' })),
    ...names.map((planName, at) => plan(`b${at}`, { planName, metalLevel: 'Gold' })),
    plan('c', { planName: 'Elm', metalLevel: 'Bronze', benefits }),
  ],
  headers,
);

async function list(q: string): Promise<string[]> {
  const answer = await call('GET', `/v1/plans?include=reading&${new URLSearchParams({ q })}`, { headers });
  return (await answer.json()).items.map(({ planName }) => planName);
}

test.each([
  ['nor sta', 'North Star'],
  ['nor star', 'North Star'],
  ['nor gold', 'North Star'],
  ['no st', 'North Star'],
  ['pre saver', 'Premier Saver'],
  ['ex car', 'Extra Care'],
  ['blue min', 'Blue Minnow'],
  ['no fri', 'No Frills'],
  ['non pref', 'Elm'],
])('"%s" is the beginning of a name, and finds %s', async (q, name) => {
  expect(await list(q)).toEqual([name]);
});

test.each([
  ['no star', []],
  ['no drugs', []],
  ['-sta', []],
  ['over 50', []],
  ['neither silver nor gold', ['Elm']],
  ['no gold no silver', ['Elm']],
])(
  'the search text "%s" is read as a negation or a bound, not as the beginning of a name',
  async (q, found) => {
    expect(await list(q)).toEqual(found);
  },
);
