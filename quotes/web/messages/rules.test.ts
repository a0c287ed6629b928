/** `en.po` must say what the rules say, or translators would translate something else. */
import { expect, test } from 'bun:test';
import { noteEstimate } from '../../rules/expected/notes.ts';
import { tableServices } from '../../rules/expected/services.ts';
import { ask, makeMarket, makePlan } from '../../rules/market.fixture.ts';
import { noteFictional } from '../../rules/quote/fictional.ts';
import { noteCounty, noteMarket } from '../../rules/quote/place-notes.ts';
import { listNotes } from '../../rules/quote/quote-item.ts';
import { listAssumptions } from '../../rules/quote/quote-notes.ts';
import { noBenchmarkDetails, toSubsidy } from '../../rules/quote/quote-subsidy.ts';
import {
  describeRenewal,
  inYear,
  noteCarriedOver,
  noteHousehold,
  noteVariant,
  noteYear,
} from '../../rules/renewal/renewal-notes.ts';
import { findAssistance } from '../../rules/subsidy/assistance.ts';
import { law } from '../../rules/subsidy/law.ts';
import { englishPo, fromEnglishPo, spanish } from './catalog.fixture.ts';
import { readEntries } from './catalog.ts';
import { english } from './english.ts';

const plans = [makePlan('a', 500), makePlan('b', 520), makePlan('c', 300, { metalLevel: 'Catastrophic' })];
const ineligible = { age: 40, isCreditEligible: false };
const pregnant = { age: 30, isPregnant: true };
const quotes = [
  ...[9000, 63_000, 63_840, 64_500, undefined].map((income) => ask(plans, { income })),
  ...[86_000, 86_560].map((income) => ask(plans, { income, people: [62, 62] })),
  ask(plans, { income: undefined, credit: 100, exchange: 'any' }),
  ask(plans, { people: [40, ineligible, { age: 5, isCreditEligible: false }], income: 45_000 }),
  ask(plans, { people: [40, 70, { age: 30, needsCoverage: false }], income: 60_000 }, { state: 'CA' }),
  ask(plans, { people: [40, { age: 30, needsCoverage: false, hasOtherPlan: true }], income: 45_000 }),
  ask(plans, { market: 'small-group' }),
  ask(plans, { people: [8, 5] }),
  ask([makePlan('a', 500, { ehbShare: 0.995, attributes: { estimatedEhbShare: '0.995' } })], {}),
  ...[50, 900, undefined].map((employeePremium) =>
    ask(plans, { jobOffer: { employee: 0, employeePremium } }),
  ),
  ask(plans, { people: [40, { age: 40, isTribalMember: true }], monthlyIncome: 900 }),
  ask([makePlan('d', 900), makePlan('e', 700, { metalLevel: 'Bronze' })], { income: 64_500 }),
  ask(plans, { people: [pregnant], currentPlan: 'a' }),
  ask(plans, { people: [pregnant, 30], currentPlan: 'a', income: 40_000 }),
  ask(plans, { income: 28_000, effectiveDate: '2026-01-01' }, { state: 'NY', planYear: 2026 }),
  ask(plans, { income: 35_000, effectiveDate: '2026-01-01' }, { state: 'NY', planYear: 2026 }),
];

const county = { name: 'Harris County, TX' };
const adults = [40, 41, 42].map((age) => ({
  age,
  drugs: [{ rxcui: '1' }],
  care: [{ service: 'x-ray', count: 1 }],
}));
const tiered = { cards: [{ plan: {}, rates: [{ byTier: {} }] }] };
const assumptions = [
  ...quotes.flatMap((quote) => quote.assumptions),
  ...noteFictional({ cards: [{ plan: { isFictional: true } }] }),
  ...noteCounty({ ...county, isAssumed: true }),
  ...[[], ['Caddo Parish, LA', 'Bristol city, VA']].flatMap((otherCounties) =>
    noteCounty({ ...county, otherCounties }),
  ),
  ...[true, false].flatMap((isYearChosen) => noteMarket({ cards: [], planYear: 2027 }, county, isYearChosen)),
  ...[{ landscape: 'differs' }, { isEdited: true }].flatMap((source) =>
    noteMarket({ cards: [{}], source }, county),
  ),
  ...['covered', 'uncertain'].flatMap((scope) =>
    listAssumptions({
      request: { people: adults },
      market: tiered,
      county,
      law: {},
      place: {},
      household: { singles: 1 },
      isCreditCapped: true,
      assistance: { enrollees: adults, programs: [], credit: {} },
      costs: {
        expected: { assumesHighUse: true },
        usesInsulin: true,
        insulinCap: { scope, cents: 2550, law: 'A law' },
      },
    }),
  ),
];

const planNotes = [
  ...[0, 100].flatMap((credit) => listNotes({ missingVariant: '05', lacksEhbShare: true, credit }, 'x-ray')),
  ...[undefined, ['x-ray', 'imaging'], tableServices].flatMap(noteEstimate),
];

const toYear = (planYear, enrollees, credit, request = {}) => ({
  request: { people: [{ needsCoverage: false }], ...request },
  market: { planYear },
  assistance: { enrollees, credit, silverVariant: '01' },
  isCreditKnown: credit !== undefined,
});
const offer = { canGetCredit: true, plan: { kind: { variant: '00' } } };
const renewalNotes = [
  ...inYear(planNotes, 2026),
  ...[[], adults].flatMap((people) => noteYear(undefined, toYear(2026, people))),
  ...[undefined, { amount: 0, status: 'income-too-high' }, { amount: 100 }].flatMap((credit) =>
    noteYear(offer, toYear(2026, adults, credit)),
  ),
  ...noteCarriedOver(
    { tribalMembers: [0], withoutProgram: [0], hasCatastrophicExemption: true },
    toYear(2027),
  ),
  ...noteVariant({ kind: { variant: '06', metal: 'silver' } }, toYear(2026, adults)),
  ...[{}, { income: 30_000, jobOffer: {} }].flatMap((request) =>
    noteHousehold(toYear(2026, [ineligible], {}), toYear(2027, [{ age: 26 }, { age: 65 }], {}, request)),
  ),
];

const benchmark = {
  plan: { planName: 'a' },
  premium: 50_050,
  childDental: 2000,
  planCount: 1,
  issuerCount: 2,
};
const { credit } = findAssistance(
  { income: 30_000, people: [{ age: 40 }] },
  makeMarket(plans),
  { county: '48201' },
  'TX',
  law,
);
const steps = [
  ...quotes.flatMap(({ subsidy }) => subsidy?.steps ?? []),
  ...toSubsidy({ ...credit, benchmark }, '01').steps,
];

const listCodes = (kind: string) =>
  readEntries(englishPo).flatMap(({ msgctxt }) =>
    msgctxt?.startsWith(`${kind}.`) ? msgctxt.slice(kind.length + 1) : [],
  );

function expectSame(name: string, cases: unknown[]) {
  for (const each of cases) expect(fromEnglishPo[name](each)).toEqual(english[name](each));
}

test.each([
  ['assumption', 'assumption', assumptions],
  ['plan-note', 'planNote', planNotes],
  ['renewal-note', 'renewalNote', renewalNotes],
  ['step', 'step', steps],
])('en.po words each %s as the rules do', (kind, name, notes) => {
  for (const note of notes)
    expect(fromEnglishPo[name]({ ...note, text: '' })).toEqual(
      name === 'step' ? { text: note.text, source: note.source } : note.text,
    );
  expect(listCodes(kind).filter((code) => !notes.some((note) => note.code === code))).toEqual([]);
});

test('every citation of the law is translated', () => {
  const ofYears = Object.values(law).flatMap(({ poverty, bandsSource }) => [poverty.source, bandsSource]);
  for (const source of [...ofYears, ...steps.map((step) => step.source)])
    expect(spanish.step({ source }).source === source).toBe(!/ [a-z]{2}/.test(source));
});

test('en.po words tax credits and renewals as the rules do', () => {
  const statuses = listCodes('subsidy').filter(
    (code) => !['credit', 'reason', 'no-benchmark'].includes(code),
  );
  const credits = [
    { status: 'estimated', amount: 123_400 },
    ...statuses.map((status) => ({ status })),
    ...Object.keys(noBenchmarkDetails).map((reason) => ({ status: 'no-benchmark', noBenchmark: { reason } })),
  ];
  expectSame(
    'subsidy',
    credits.map((credit) => toSubsidy(credit, '01')),
  );
  expectSame('disclaimer', quotes);

  const previous = { planName: 'Old', issuer: 'Acme', planYear: 2026 };
  for (const status of listCodes('renewal').filter(
    (code) => !['insurer-left', 'choose-again'].includes(code),
  ))
    for (const planName of ['Old', 'New'])
      for (const hasInsurerLeft of [false, true]) {
        const detail = describeRenewal(status, previous, { planName }, 2027, hasInsurerLeft);
        expectSame('renewal', [{ status, planName, previous, hasInsurerLeft, detail }]);
      }
});

/** Returns an object for each way to choose one value of each property. */
const combine = (choices: Record<string, unknown[]>) =>
  Object.entries(choices).reduce(
    (all, [name, values]) => all.flatMap((each) => values.map((value) => ({ ...each, [name]: value }))),
    [{}],
  );

test('en.po words prices, limits, services, and sources as the rules do', () => {
  const prices = combine({
    covered: [undefined, false],
    copay: [undefined, 0, 1250.5],
    coinsurance: [undefined, 0, 0.07, 0.3333, 1],
    per: [undefined, 'visit', 'day', 'stay', 'prescription'],
    deductibleApplies: [undefined, 'first', 'also'],
    text: [undefined, 'not Covered', 'Ask us'],
    tier: [undefined, 'out-of-network'],
  });
  expectSame('price', prices);
  const unit = [...listCodes('unit'), 'dollar'];
  expectSame(
    'limit',
    combine({ quantity: [1, 2000], unit, period: ['year', '3 years', 'lifetime', 'constructor'] }),
  );
  expect(fromEnglishPo.services).toEqual(english.services);
  const sources = combine({
    publisher: [undefined, 'CMS', 'Georgia Access'],
    date: [undefined, '2024-12-03'],
    landscape: ['agrees', 'differs', 'unchecked'],
    isEdited: [undefined, true],
  });
  expectSame('source', [undefined, ...sources]);
  for (const year of [2026, 2027]) {
    const now = new Date('2027-06-01');
    expect(fromEnglishPo.yearWarning(year, now)).toBe(english.yearWarning(year, now));
  }
});

test('a note that a newer server has added stays in English', () => {
  expect(spanish.assumption({ code: 'new', text: 'Something new.' })).toBe('Something new.');
});
