import { afterEach, expect, test } from 'bun:test';
import { findQuoteCalendar } from '../../../rules/enrollment/quote-calendar.ts';
import { conclude } from '../../../rules/renewal/conclusion.ts';
import { askRenewal, plan } from '../../../rules/renewal/renewal.fixture.ts';
import { spanish } from '../../messages/catalog.fixture.ts';
import { speak } from '../../messages/language.ts';
import { listAssumptions, listCautions } from './cautions.ts';
import { listPlans, openLetter } from './letter.ts';
import { describeNextStep } from './next-step.ts';

afterEach(() => speak());

const [own, cheap, costly] = [plan('A1', 600), plan('B1', 500), plan('B1', 700)];

function write(plans, given = {}, { today = '2026-11-27', birthDates = [], ...more } = {}) {
  const { request, quote } = askRenewal(plans, given, more);
  const conclusion = quote.renewal && conclude(request, quote, birthDates);
  const client = {
    request,
    quote,
    conclusion,
    names: ['Al', 'Nora'],
    today,
    calendar: findQuoteCalendar(today, request, quote),
  };
  const shown = listPlans(client);
  const { title, lead } = openLetter(client);
  const step = describeNextStep(client, { agent: 'Robin', phone: '713-555-0100' });
  return {
    opening: `${title} ${lead}`,
    plans: shown.map(({ item }) => item.planName),
    cautions: listCautions(client),
    step: `${step.title} ${step.text}`,
    smallPrint: listAssumptions(client, shown),
  };
}

const cases = {
  saving: () => write([own, plan('A2', 560), cheap, plan('B2', 501)]),
  stay: () => write([own, costly]),
  leaving: () => write([cheap, plan('C1', 520)]),
  lostCredit: () => write([own, costly], { income: 64_500, previousIncome: 60_000 }),
  medicare: () => write([own, cheap], { people: [{ age: 64 }] }, { birthDates: ['1962-01-20'] }),
  spouse: () =>
    write([own, cheap], { people: [{ age: 61 }, { age: 64 }] }, { birthDates: [undefined, '1962-06-15'] }),
  noPlan: () => write([own, cheap], { currentPlan: undefined, include: ['expectedCost', 'picks'] }),
  unknownCredit: () => write([own, cheap], { income: 30_000 }, { isDeclared: false }),
};

test.each([
  [
    'saving',
    ['A1', 'B1', 'A2'],
    /^Switching saves you \$100 a month\. .* from \$550 to \$600 .* B1 has similar coverage for \$500/,
    /before any tax credit/,
  ],
  ['stay', ['A1', 'B1'], /^Your plan renews at \$600 a month\./, /before any tax credit/],
  [
    'leaving',
    ['B1', 'C1'],
    /^Your plan ends December 31\. A is leaving .* \$50 less than you pay now\.$/,
    /before any tax credit/,
  ],
  ['lostCredit', ['A1', 'B1'], /^Your tax credit of \$\d+ a month ends\./, /\$660 over the limit/],
  ['medicare', [], /^It’s time .* start on January 1, 2027\. .* to April 30, 2027\.$/, /^$/],
  [
    'spouse',
    ['A1', 'B1'],
    /^Plan ahead for Medicare\. .* saves you \$200/,
    /^Nora: Medicare can start on June 1, 2027/,
  ],
  ['noPlan', ['B1', 'A1'], /^You can be covered for \$500 a month\./, /before any tax credit/],
  ['unknownCredit', ['A1', 'B1'], /^Check your renewal notice\.(?!.*\$500)/, /shown at full price/],
])(
  "a client's letter has the right plans, opening, and cautions in the case %s",
  (name, plans, opening, cautions) => {
    expect(cases[name]()).toMatchObject({
      plans,
      opening: expect.stringMatching(opening),
      cautions: expect.stringMatching(cautions),
    });
  },
);

test.each(Object.keys(cases))('the case %s has the same amounts in Spanish', (name) => {
  const listAmounts = (letter) => JSON.stringify(letter).match(/\$[\d,]*\d/g);
  const english = cases[name]();
  speak(spanish);
  expect(cases[name]().opening).not.toBe(english.opening);
  expect(listAmounts(cases[name]())).toEqual(listAmounts(english));
});

test.each([
  ['2026-12-15', [own, cheap], /0100 by December 15\. .* renews at \$600/],
  ['2026-12-16', [own, cheap], /0100 by January 15\. .* February 1\. Keep paying/],
  ['2026-12-31', [cheap], /0100 by December 31\. .* start on January 1\./],
  ['2027-01-01', [cheap], /0100 by January 15\. .* February 1\. Your plan ended/],
  ['2027-01-16', [own, cheap], /0100\. Enrolling now takes a life event/],
])("a client's letter gives the next step that is possible on %s", (today, plans, step) => {
  expect(write(plans, {}, { today }).step).toMatch(step);
});

test("a letter's small print states the tax credit, and the assumptions behind it and today’s premium", () => {
  expect(write([own, cheap], { income: 30_000 }).smallPrint).toMatch(
    /tax credit of up to \$\d+ .* a year younger.* immigration status.* not an offer/,
  );
});

test('a letter does not point to an income limit below which there is no credit either', () => {
  const { cautions } = write([plan('A1', 300), plan('B1', 310)], { income: 66_000, people: [{ age: 28 }] });
  expect(cautions).not.toContain('over the limit');
  expect(write([own, costly], { income: 66_000 }).cautions).toContain('over the limit');
});

test('a letter has room for a reduced silver plan, and then calls no other the lowest in its worst case', () => {
  const toItem = (planName, worstCase, variant = '01') => ({ planName, worstCase, variant });
  const options = [
    { item: toItem('Bronze HSA', 8_472), rules: ['worstCaseNearLowestCost'] },
    { item: toItem('Other bronze', 10_601), rules: ['similar'] },
  ];
  const client = {
    quote: { renewal: { item: toItem('Bronze', 10_110) } },
    conclusion: { options, doingNothing: {} },
  };
  const describe = (reducedSilver) =>
    listPlans({ ...client, reducedSilver })
      .slice(1)
      .map(({ item, tag }) => `${item.planName}: ${tag}`);
  expect(describe(undefined)[0]).toBe('Bronze HSA: Low cost, lowest worst case');
  expect(describe(toItem('Silver', 4_714, '05'))).toEqual([
    'Bronze HSA: Low expected cost',
    'Silver: Extra savings for your income',
  ]);
});
