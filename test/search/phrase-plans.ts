import { expect } from 'bun:test';
import { makeRandom } from '../../workshop/chaos/random.ts';
import { call } from '../support/planbase.ts';
import { createPlans } from '../support/searchable.ts';
import { makePhrase } from './everyday-phrases.ts';
import { makeOrg } from './own-org.ts';

const rows = [
  ['Red Mesa Mutual', 'Basic', 'HMO', 'Silver', 'TX', '48201', 2026, 4000],
  ['Red Mesa Mutual', 'Heronsgate Gold Plan', 'PPO', 'Gold', 'TX', '48113', 2027, 1500],
  ['Green Heron Health, Inc.', 'Saver 7000', 'EPO', 'Expanded Bronze', 'TX', '48201', 2027, 7000],
  ['University of Utah Plans', 'Heron Gold 2026 + Vision', 'EPO', 'Gold', 'UT', '49049', 2027, 0],
  ['University of Utah Plans', 'Heron Gold 2026', 'HMO', 'Gold', 'UT', '49053', 2027, 1500],
  ['BlueCross of New Hampshire', 'Heron', 'HMO', 'Bronze', 'NH', '33011', 2026, 7000],
  ['BlueCross of New Hampshire', 'The Plan', 'PPO', 'Silver', 'NH', '33013', 2027, 4000],
] as const;

/** Stores a few plans for a new organization. A page of `list` also has the `rows` of its plans in the table above. */
export async function openPhrasePlans() {
  const { object, plan, headers } = await makeOrg();
  const plans = rows.map(
    ([issuer, planName, planType, metalLevel, state, county, planYear, deductible], row) =>
      plan(row === 6 ? 'heron' : `a-${row}`, {
        ...{ issuer, planName, planType, metalLevel, state, planYear },
        attributes: { hsaEligible: deductible === 7000 ? 'Yes' : 'No' },
        planCostShares: { ...object(`${row}:shares`, 'membercostshare'), copay: 0, deductible },
        premiums: [{ ratingArea: 1, counties: [county], prices: { 0: 400 - row } }],
        benefits: [{ ...object(`${row}:benefit`, 'benefit'), name: 'Heron therapy', covered: row === 0 }],
      }),
  );
  await createPlans(plans, headers);

  async function list(query: Record<string, string>) {
    const path = `/v1/plans?include=meant&include=reading&${new URLSearchParams(query)}`;
    const page = await (await call('GET', path, { headers })).json();
    const found = page.items?.map((item) => plans.findIndex(({ objectId }) => objectId === item.objectId));
    return { ...page, rows: found };
  }

  /** Checks that at most 2 of 40 random phrases list other plans than their filters. */
  async function expectPhrasesAgree({ hasCounties }) {
    const random = makeRandom(1);
    const wrong = [];
    for (let count = 0; count < 40; count += 1) {
      const { q, filters } = makePhrase(random.pick(plans), random, hasCounties);
      const [found, expected] = await Promise.all([list({ q }), list(filters)]);
      expect(expected.rows).not.toBeEmpty();
      if (`${found.rows}` !== `${expected.rows}`) wrong.push(q);
    }
    expect(wrong.length, wrong.join('\n')).toBeLessThanOrEqual(2);
  }

  return { plans, list, expectPhrasesAgree };
}
