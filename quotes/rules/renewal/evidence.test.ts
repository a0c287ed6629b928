import { expect, test } from 'bun:test';
import { findEvidence } from './evidence.ts';
import { askRenewal, inVariant, plan } from './renewal.fixture.ts';

const plans = [plan('A1', 600), plan('B1', 600)];
const toPeople = (people) => people.map((each) => (typeof each === 'number' ? { age: each } : each));

/** Ohio has expanded Medicaid. */
const ask = (variant, people, more) =>
  askRenewal(
    plans,
    { ...(variant && inVariant(variant)), people: toPeople(people), ...more },
    { state: 'OH' },
  ).quote;

test.each([
  ['everyone on the policy', '02', [40, 10], [0, 1]],
  ['limited cost sharing', '03', [40], [0]],
  ['not those who need no coverage', '02', [40, { age: 40, needsCoverage: false }], [0]],
  ['not a newborn', '02', [40, 0], [0]],
  ['not against the request', '02', [{ age: 40, isTribalMember: false }], undefined],
  ['not another variant', '01', [40], undefined],
])('tribal membership carries over: %s', (_, variant, people, members) => {
  expect(ask(variant, people, { income: 60_000 }).renewal.carriedOver?.tribalMembers).toEqual(members);
});

test('a tribal member keeps free care in every plan of the quote', () => {
  const { renewal, items } = ask('02', [40], { income: 28_000 });
  expect([renewal.item, ...items].map(({ variant }) => variant)).toEqual(['02', '02', '02']);
  expect(renewal.notes.map(({ code }) => code)).toContain('kept-tribal');
});

const low = { income: 19_000 };
test.each([
  ['over 65 since before the plan began', '06', [66], { income: 22_000 }, [0]],
  ['over 65, with another income', '04', [70], { income: 22_000, previousIncome: 35_000 }, [0]],
  ['over 65, without an income', '06', [70], {}, [0]],
  ['turned 65 since', '06', [65], { income: 22_000 }, undefined],
  ['a stated program', '06', [{ age: 70, program: 'medicare' }], { income: 22_000 }, undefined],
  ['a standard plan', '01', [70], { income: 22_000 }, undefined],
  ['a variant that was not named', undefined, [70], { income: 22_000 }, undefined],
  ['denied Medicaid', '06', [41], low, [0]],
  ['denied Medicaid, with zero cost sharing', '02', [41], low, [0]],
  ['denied Medicaid, with a raise', '06', [41], { ...low, previousIncome: 18_000 }, [0]],
  ['a parent, but not a child', '06', [41, 10], { income: 26_000 }, [0]],
  ['a lower income', '06', [41], { ...low, previousIncome: 20_000 }, undefined],
  ['a lower income this month', '06', [41], { ...low, monthlyIncome: 900 }, undefined],
  ['an income that does not fit the variant', '04', [41], low, undefined],
  ['a birth', '06', [41, 0], low, undefined],
  ['a pregnancy', '06', [{ age: 30, isPregnant: true }], low, undefined],
])(
  'having no public program carries over while the facts stay the same: %s',
  (_, variant, people, more, kept) => {
    expect(ask(variant, people, more).renewal.carriedOver?.withoutProgram).toEqual(kept);
  },
);

test('the same income under a higher limit for Medicaid is a changed fact', () => {
  const guess = (program) => () => ({ programs: [program], silverVariant: '06' });
  const assess = { before: guess('none'), now: guess('medicaid') };
  expect(findEvidence({ people: [{ age: 41 }] }, { variant: '06' }, assess).carriedOver).toBeUndefined();
});

test('last year is priced with the credit that the variant shows, even if the facts have changed since', () => {
  const { previous, credit } = ask('06', [41], { ...low, previousIncome: 20_000 }).renewal;
  expect(previous.credit).toBeGreaterThan(0);
  expect(credit).toBe(0);
});

test.each([
  [31, undefined, 'same-plan', true],
  [31, true, 'same-plan', false],
  [31, false, 'not-offered', false],
  [30, undefined, 'not-offered', false],
])(
  'a catastrophic plan at %d with the exemption %p is %s',
  (age, hasCatastrophicExemption, status, isNoted) => {
    const current = { metalLevel: 'Catastrophic' };
    const request = { people: [{ age }], hasCatastrophicExemption };
    const { renewal } = askRenewal([plan('A1', 300, current)], request, { current }).quote;
    expect([renewal.status, renewal.notes.some(({ code }) => code === 'needs-exemption')]).toEqual([
      status,
      isNoted,
    ]);
  },
);
