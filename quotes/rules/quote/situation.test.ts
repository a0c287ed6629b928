import { expect, test } from 'bun:test';
import { findCalendar } from '../enrollment/calendar.ts';
import { ask } from '../market.fixture.ts';
import { plans } from './by-income.fixture.ts';
import { findSituation, looksMonthly } from './situation.ts';

test('a small income looks monthly, unless the request states both', () => {
  const requests = [
    { income: 3200 },
    { income: 3200, monthlyIncome: 0 },
    { income: 0 },
    { income: 10_000 },
    {},
  ];
  expect(requests.map(looksMonthly)).toEqual([true, false, false, false, false]);
});

const open = findCalendar('2026-12-27', { state: 'OH' });
const loss = findCalendar('2026-12-27', { state: 'OH', coverageEnds: '2026-12-31' });
const closed = findCalendar('2027-03-01', { state: 'OH' });
const noCredit = { age: 55, isCreditEligible: false };
const jobOffer = { employee: 0, employeePremium: 50 };

test.each([
  [{ income: 18_000, jobOffer }, loss, { kind: 'program', programs: ['medicaid'], isOpenAllYear: true }],
  [{ income: 18_000, people: [{ age: 70 }] }, open, { kind: 'program', isOpenAllYear: false }],
  [{ income: 18_000, people: [{ age: 8 }, { age: 40, needsCoverage: false }] }, open, { kind: 'program' }],
  [{ income: 45_000, people: [{ age: 8 }, { age: 40 }] }, open, { kind: 'picks' }],
  [{}, loss, { kind: 'losing-coverage' }],
  [{}, closed, { kind: 'closed' }],
  [{ jobOffer }, loss, { kind: 'job-offer', offer: { isEveryone: true, isAdvised: true } }],
  [
    { income: 60_000, jobOffer: { employee: 0, employeePremium: 450 } },
    open,
    { offer: { isAdvised: false } },
  ],
  [
    { people: [noCredit], income: 24_000 },
    open,
    { kind: 'no-credit', costlyPremium: 600, needsClinic: true },
  ],
  [{ people: [noCredit], income: 200_000 }, open, { kind: 'no-credit', needsClinic: false }],
  [{ people: [noCredit, { age: 40 }] }, open, { kind: 'two-policies' }],
  [
    { people: [noCredit, noCredit, { age: 21 }], income: 58_000 },
    open,
    { kind: 'costly', needsClinic: true },
  ],
  [{ people: [{ age: 40 }, { age: 40, needsCoverage: false }] }, open, { mayHaveOffer: true }],
  [{ people: [{ age: 40 }, { age: 8, needsCoverage: false }] }, open, { mayHaveOffer: false }],
  [
    { jobOffer, income: 85_000, people: [{ age: 40 }, { age: 40 }] },
    open,
    { kind: 'job-offer', offer: { people: [0], isEveryone: false } },
  ],
  [
    { people: [noCredit], jobOffer: { employee: 0, employeePremium: 599 } },
    open,
    { cheaperOffer: { price: 599, isForFamily: false } },
  ],
  [
    { people: [noCredit], jobOffer: { employee: 0, employeePremium: 600 } },
    open,
    { cheaperOffer: undefined },
  ],
  [
    {
      people: [noCredit, { age: 40, needsCoverage: false }],
      jobOffer: { employee: 1, employeePremium: 300, familyPremium: 870 },
    },
    open,
    { cheaperOffer: { price: 870, isForFamily: true } },
  ],
  [{ income: 63_000 }, open, { kind: 'near-limit' }],
  [{ coverage: 'dental' }, loss, { kind: 'picks' }],
])(
  'findSituation returns the first situation that applies to the household %j',
  (given, calendar, situation) => {
    const request = { people: [{ age: 40 }], income: 40_000, ...given };
    expect(findSituation(request, ask(plans, request, { state: 'OH' }), calendar)).toMatchObject(situation);
  },
);
