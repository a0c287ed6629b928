import { expect, test } from 'bun:test';
import { askRenewal, plan } from '../renewal/renewal.fixture.ts';
import { quotePolicy } from './policy.ts';

const ask = async (request) =>
  askRenewal([plan('A1', 600), plan('B1', 500)], { currentPlan: undefined, ...request }).quote;
const quote = async (request, policy?) => quotePolicy(request, await ask(request), ask, policy);

const [adult, noCredit] = [{ age: 40 }, { age: 40, isCreditEligible: false }];
const jobOffer = { employee: 0, employeePremium: 120, familyPremium: 950 };
const couple = { people: [adult, { age: 38 }], income: 40_000, jobOffer };
const mixed = { people: [adult, noCredit], income: 40_000 };

test.each([
  ['an employee takes the job’s plan', couple, undefined, [1], '05'],
  ['the employee can come back', couple, 'shared', [0, 1], '01'],
  ['there is no second policy for an employee', couple, 'second', [1], '05'],
  [
    'an offer to all leaves nobody out',
    { ...couple, jobOffer: { ...jobOffer, familyPremium: 200 } },
    undefined,
    [0, 1],
    '01',
  ],
  [
    'an offer without a price leaves nobody out',
    { ...couple, jobOffer: { employee: 0 } },
    undefined,
    [0, 1],
    '05',
  ],
  ['a spouse keeps Silver 87', mixed, undefined, [0], '05'],
  ['the other has a policy, too', mixed, 'second', [1], '01'],
  ['Silver 73 is not worth two policies', { ...mixed, income: 50_000 }, undefined, [0, 1], '01'],
])('chooses who is on the quoted policy: %s', async (_, request, policy, quoted, variant) => {
  const { people, items } = await quote(request, policy);
  expect(people.flatMap(({ isQuoted }, at) => (isQuoted ? at : []))).toEqual(quoted);
  expect(items[0]).toMatchObject({ variant, premium: 500 * quoted.length });
});

test('a renewal keeps what everyone has paid, and would pay by doing nothing', async () => {
  const { renewal, sharedRenewal } = await quote({
    ...couple,
    currentPlan: 'example.com:11111TX0010001:2026',
  });
  expect([renewal.previous.premium, sharedRenewal.premium, renewal.premium]).toEqual([1100, 1200, 600]);
});
