import { expect, test } from 'bun:test';
import { ask } from '../market.fixture.ts';
import { plans } from '../quote/by-income.fixture.ts';
import { findQuoteFaults } from '../quote/quote-faults.ts';
import { askRenewal, plan } from '../renewal/renewal.fixture.ts';

// In 2027, 10.22% of $58,000 is $493.96 a month and a fraction of a cent.
const quoteWith = (offer, more = {}, where = {}) =>
  ask(plans, { people: [40, 40], income: 58_000, jobOffer: { employee: 1, ...offer }, ...more }, where);
const listOffers = ({ people }) => people.map((each) => each.hasAffordableOffer === true);

test.each([
  [150, 493.96, [true, true], 0, 'affordable-offer minimum-value'],
  [150, 493.97, [false, true], 220, 'affordable-offer unaffordable-offer minimum-value'],
  [493.97, 900, [false, false], 885, 'unaffordable-offer'],
  [undefined, undefined, [false, false], 885, 'unknown-offer minimum-value'],
  [150, undefined, [false, true], 220, 'affordable-offer unknown-offer minimum-value'],
  [undefined, 400, [true, true], 0, 'affordable-offer minimum-value'],
  [600, undefined, [false, false], 885, 'unaffordable-offer'],
  [0, 0, [true, true], 0, 'affordable-offer minimum-value'],
])(
  "judges whether a job's offer of %p for the employee and %p for the couple is affordable",
  (employeePremium, familyPremium, offers, credit, codes) => {
    const quote = quoteWith({ employeePremium, familyPremium });
    const notes = quote.assumptions.filter(({ code }) => /offer|minimum-value/.test(code));
    expect([listOffers(quote), quote.subsidy.credit]).toEqual([offers, credit]);
    expect(notes.map(({ code }) => code).join(' ')).toBe(codes);
    expect(notes[0].values.limit).toBe(493.96);
  },
);

test("the spouse of someone who takes the job's plan is judged by the family's price", () => {
  const people = [40, { age: 40, needsCoverage: false }];
  const [cheap, dear] = [400, 900].map((familyPremium) =>
    quoteWith({ employeePremium: 150, familyPremium }, { people }),
  );
  expect([cheap.subsidy.credit, dear.subsidy.credit]).toEqual([0, 220]);
});

test.each([
  [
    [52, 23, 50],
    [false, true, false],
  ],
  [
    [52, { age: 30, relationship: 'dependent' }],
    [false, true],
  ],
  [
    [45, 43, 60],
    [true, true, true],
  ],
])("a dependent's job costs nobody else the credit: %j", (people, offers) => {
  expect(listOffers(quoteWith({ employeePremium: 100, familyPremium: 300 }, { people }))).toEqual(offers);
});

test('an affordable offer rules out cost-sharing reductions and a Basic Health Program, but not CHIP', () => {
  const quote = quoteWith({ familyPremium: 100 }, { people: [40, 40, 8], income: 50_000 }, { state: 'MN' });
  expect(quote.people.map(({ program }) => program)).toEqual(['none', 'none', 'medicaid-or-chip']);
  expect([listOffers(quote), quote.subsidy.silverVariant]).toEqual([[true, true, false], '01']);
});

test('byIncome has a limit wherever the offer becomes affordable for someone', () => {
  const { byIncome } = quoteWith({ employeePremium: 255.5, familyPremium: 511 }, { include: ['byIncome'] });
  const { ranges } = byIncome[0];
  expect(ranges.map(({ from }) => from)).toEqual([0, 21_640, 30_000, 60_000]);
  expect(ranges.map(({ hasCredit }) => hasCredit)).toEqual([false, true, true, false]);
  const tribal = { people: [{ age: 40, isTribalMember: true }, 55], include: ['byIncome'] };
  expect(quoteWith({ employeePremium: 511 }, tribal).byIncome[0].ranges.map(({ from }) => from)).toContain(
    60_000,
  );
});

test("the earlier year of a renewal has neither the offer nor this month's income", () => {
  const renew = (more) =>
    askRenewal([plan('A1', 600), plan('B1', 600)], { income: 40_000, ...more }).quote.renewal;
  const offered = renew({ jobOffer: { employee: 0, employeePremium: 100 } });
  expect([offered.previous.credit, offered.credit]).toEqual([renew().previous.credit, 0]);
  expect(offered.notes.map(({ code }) => code)).toContain('new-offer');
  expect(
    renew({ people: [{ age: 40 }, { age: 8 }], income: 80_000, monthlyIncome: 2000 }).previous.premium,
  ).toBe(1100);
});

test.each([
  [{ jobOffer: { employee: 1 } }, '/jobOffer/employee'],
  [{ jobOffer: { employee: 0, employeePremium: 200, familyPremium: 199 } }, '/jobOffer/familyPremium'],
  [{ jobOffer: { employee: 0 }, credit: 300 }, '/income'],
  [{ monthlyIncome: 0 }, '/income'],
])('the quote request %j is refused at the invalid property', (request, pointer) => {
  expect(findQuoteFaults({ people: [{ age: 40 }], ...request })).toMatchObject([{ pointer }]);
});
