import { expect, test } from 'bun:test';
import { makeRandom } from '../../workshop/chaos/random.ts';
import { call } from '../support/planbase.ts';
import { createPlans } from '../support/searchable.ts';
import { makeOrg } from './own-org.ts';
import { changes, listTidyWords } from './untidy-texts.ts';

const { object, plan, headers } = await makeOrg();
const rows = [
  ['99101OH0010001-01', 'GreenHeron of Ohio', 'Value 7,500 + Dental & Vision', 'HMO', 'Silver'],
  ['99102IA0010001-01', 'Green Heron of Iowa', 'Classic 3: $0 Dental and Vision', 'EPO', 'Gold'],
  ['99102IA0020001-01', 'Green Heron of Iowa', "Simple 3000 without Kid's Dental", 'HMO', 'Bronze'],
  ['99103NH0010001-01', 'Anthem', 'TrailWay Saver', 'EPO', 'Expanded Bronze'],
  ['99104MO0010001-01', 'UnitedHealthcare', 'Copay Select', 'HMO', 'Expanded Bronze'],
  ['99105AR0010001-01', 'Médano Health CO-OP, Inc.', 'Healthy Families', 'HMO', 'silver'],
  ['99105AR0010002-01', 'MéDANO Health Co-op, Inc.', 'Juniper Basic', 'hmo', 'Silver'],
];
const plans = rows.map(([id, issuer, planName, planType, metalLevel], row) => {
  // The first has no charge, and the others' prices are unknown.
  const benefit = { ...object(`${id}:2026:urgent`, 'benefit'), name: 'Urgent care & labs', covered: true };
  const benefits = [{ ...benefit, ...(row === 0 && { copay: 0 }) }];
  const planCostShares = { ...object(`${id}:2026:shares`, 'membercostshare'), deductible: 0 };
  return plan(`${id}:2026`, {
    issuer,
    planName,
    planType,
    metalLevel,
    state: id.slice(5, 7),
    planCostShares,
    benefits,
  });
});
await createPlans(plans, headers);
const all = [...plans.keys()];

async function list(query: Record<string, string>) {
  const page = await (await call('GET', `/v1/plans?${new URLSearchParams(query)}`, { headers })).json();
  return {
    ...page,
    rows: page.items.map((item) => plans.findIndex(({ objectId }) => objectId === item.objectId)),
  };
}

test.each([
  ['green heron', [0, 1, 2]],
  ['greenheron', [0, 1, 2]],
  ['epo heron', [1]],
  ['heron gold ia', [1]],
  ['new hampshire bronze', [3]],
  ['mi', []],
  ['anthem sa', [3]],
  ['united health care', [4]],
  ['uhc mo', [4]],
  ['BC/BS of New Hampshire', [3]],
  ['bcbsnh', [3]],
  ['bcbs az', []],
  ['dental and vision', [0, 1]],
  ['dental+vision', [0, 1]],
  ['urgent care and labs', all],
  ['medano coop family', [5]],
  ['kids dental', [2]],
  ['value7500', [0]],
  ['heron 30', [2]],
  ['heron 3 $0', [1]],
  ['99102', [1, 2]],
  ['9910', []],
  ['99102ia002', [2]],
  ['99102 IA 001 gold', [1]],
  ['99102IA001000101', [1]],
  ['99102IA0010001-02', []],
  ['herron', []],
  ['& ', []],
])('the search text %s finds the plans %j', async (q, expected) => {
  expect((await list({ q })).rows).toEqual(expected);
});

test.each([
  ['Green herron gld', 'Green heron gold', [1]],
  ['unitedhelthcare', 'unitedhealthcare', [4]],
  ['klassic 3', 'classic 3', [1]],
  ['urgnet care', 'urgent care', all],
  ['simple', undefined, [2]],
  ['simple 3001', undefined, []],
  ['simpel-3000', undefined, []],
  ['99102IA0010002', undefined, []],
  ['heron ppo', undefined, []],
  ['kansas', undefined, []],
  ['anthem clasic', undefined, []],
  ['grean herron clasic dentl vison', undefined, []],
])('with include=meant, %s is read as %p', async (q, meant, expected) => {
  const found = await list({ q, include: 'meant' });
  expect([found.meant, found.rows]).toEqual([meant, expected]);
});

test('a corrected list has all its pages, and its filters', async () => {
  const query = { q: 'herron', include: 'meant', limit: '2' };
  const { cursor } = await list(query);
  expect(await list({ ...query, cursor })).toMatchObject({ meant: 'heron', rows: [2] });
  expect(await list({ ...query, state: 'TX' })).toMatchObject({ meant: 'heron', unmatched: ['state'] });
});

test.each(Object.keys(changes))('at least 95 percent of the texts find their plan after %s', async (kind) => {
  const random = makeRandom(1);
  const wanted = [...all, ...all, ...all];
  const [missed, wrong] = [[], []];
  for (const row of wanted) {
    const q = changes[kind](listTidyWords(plans[row]), random).join(' ');
    const found = await list({ q, ...(kind === 'mistyping' && { include: 'meant' }) });
    if (!found.rows.includes(row)) missed.push(q);
    if (found.rows.some((each) => each !== row)) wrong.push(q);
  }
  expect(missed.length, missed.join('\n')).toBeLessThanOrEqual(0.05 * wanted.length);
  expect(wrong).toEqual([]);
});

test.each([
  ['metalLevel', [3, 3, 2, 1]],
  ['issuer', [2, 2, 1, 1, 1]],
  ['planType', [5, 2]],
])('the facet %s counts what its filter lists', async (field, expected) => {
  const values = (await list({ facets: field })).facets[field];
  expect(values.map(({ count }) => count)).toEqual(expected);
  for (const { value, count } of values) expect((await list({ [field]: value })).rows).toHaveLength(count);
});

test('an unknown copay is not $0', async () => {
  expect((await list({ copayMax: '0' })).rows).toEqual([0]);
});
