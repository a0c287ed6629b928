import { afterAll, expect, test } from 'bun:test';
import { writeExamples } from '../../../cli/examples.ts';
import type { Quote } from '../../../src/plan/types.ts';
import { api, call, instance, token } from '../../../test/support/planbase.ts';
import { planNumber, unique } from '../../../test/support/plans.ts';
import { exampleQuote, markExamples, removeExamples, writeExampleMarket } from '../../cli/examples/write.ts';

const org = `market-${unique()}.example`;
const printed: string[] = [];
const target = {
  instance,
  apiUrl: api,
  token: await token({ org }),
  print: (text: string) => printed.push(text),
};
const headers = { authorization: `Bearer ${target.token}` };
const anyRevision = { ...headers, 'if-match': '*' };
const edits = {
  [`${org}:98102TX0010002-01:2026`]: { planName: 'Changed' },
  [`${org}:LHT-100:2026`]: { attributes: { fictional: 'No' } },
};
const real = {
  ...JSON.parse(JSON.stringify(planNumber(unique())).replaceAll('example.com', org)),
  planYear: 2026,
  premiums: [{ ratingArea: 10, counties: ['48201'], prices: { '0': 300 } }],
};

await writeExamples(target, new AbortController().signal);
await writeExampleMarket(target, new AbortController().signal);
afterAll(async () => {
  await removeExamples(target);
  for (const id of [...Object.keys(edits), real.objectId])
    await call('DELETE', `/v1/plans/${id}`, { headers: anyRevision });
});

async function quote(more: object, after: Record<string, string> = {}): Promise<Quote> {
  const body = { ...exampleQuote, limit: 100, ...more };
  return (
    await call('POST', '/v1/quotes', { body, headers: { ...headers, ...after } })
  ).json() as Promise<Quote>;
}

test.each([2026, 2027])(
  'the market of %i gives a credit and a Silver 94 plan, and says that it is fictional',
  async (planYear) => {
    const { subsidy, items, assumptions } = await quote({
      planYear,
      income: 38_000,
      people: [{ age: 34 }, { age: 8, program: 'none' }, { age: 5 }],
    });
    expect(subsidy?.status).toBe('estimated');
    expect(items.map(({ objectId }) => objectId)).toContain(`${org}:98101TX0010003-06:${planYear}`);
    expect(assumptions[0]?.code).toBe('fictional');
  },
);

test.each(['low', 'medium', 'high', 'diabetes', 'birth'])(
  'every plan has a cost for the year of care "%s"',
  async (careYear) => {
    const { items } = await quote({ people: [{ age: 25, careYear }] });
    expect(items.filter(({ careCost }) => typeof careCost === 'number')).toHaveLength(10);
  },
);

test('writing the examples gives no warning', () => {
  expect(printed).toContainEqual(expect.stringContaining('plans were written'));
  expect(printed.filter((line) => line.startsWith('Warning'))).toEqual([]);
});

test('one plan of the example market is replaced in 2027', async () => {
  const { renewal } = await quote({ currentPlan: `${org}:98103TX0010009:2026` });
  expect(renewal).toMatchObject({ status: 'other-plan', planName: 'Tin Windmill Silver' });
});

test("the example market's drug lists differ, and one of them changes in 2027", async () => {
  const people = [
    {
      age: 40,
      drugs: [
        { rxcui: '2398842', price: 950 },
        { rxcui: '1364447', price: 550 },
      ],
    },
  ];
  const { items, renewal } = await quote({ people, currentPlan: `${org}:98103TX0010009:2026` });
  expect(items.every(({ careCost }) => careCost !== undefined)).toBe(true);
  expect(new Set(items.map(({ drugs }) => drugs?.[0]?.coverage))).toEqual(new Set(['listed', 'not-listed']));
  expect(renewal?.drugs).toMatchObject([{ change: 'none' }, { change: 'other-tier' }]);
});

test('the example market has dental and small-group plans', async () => {
  expect((await quote({ coverage: 'dental' })).total).toBe(4);
  expect((await quote({ market: 'small-group', effectiveDate: '2027-07-01' })).total).toBe(4);
});

test('one real plan hides the fictional ones and their benchmark', async () => {
  const written = await call('POST', '/v1/plans', { body: real, headers });
  const after = { 'change-token': written.headers.get('change-token') ?? '' };
  const { items, subsidy, assumptions } = await quote({ planYear: 2026 }, after);
  expect(items).toMatchObject([{ objectId: real.objectId }]);
  expect(subsidy?.status).toBe('no-benchmark');
  expect(assumptions.map(({ code }) => code)).not.toContain('fictional');
});

test('only the examples that nobody has changed are removed', async () => {
  const patching = { ...anyRevision, 'content-type': 'application/merge-patch+json' };
  for (const [id, body] of Object.entries(edits))
    await call('PATCH', `/v1/plans/${id}`, { body, headers: patching });
  await markExamples(target);
  await removeExamples(target);
  expect(printed.at(-1)).toBe('Removed 120 example plans. Kept 2 that someone changed.');
  for (const path of ['/v1/drug-names', '/v1/markets/TX/2027/drug-lists/98101'])
    expect((await call('GET', path, { headers })).status).toBe(404);
  for (const [id, edit] of Object.entries(edits))
    expect(await (await call('GET', `/v1/plans/${id}`, { headers })).json()).toMatchObject(edit);
});
