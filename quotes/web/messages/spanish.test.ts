import { expect, test } from 'bun:test';
import { findNamedServices } from '../../../src/plan/care/service-words.ts';
import { ask, makeMarket, makePlan } from '../../rules/market.fixture.ts';
import { describeSource } from '../../rules/rating/source.ts';
import { spanish } from './catalog.fixture.ts';
import { english } from './english.ts';

test.each([
  { income: 87_000, people: [62, 62] },
  { income: 86_000, people: [62, 62] },
  { income: 45_000, people: [40, { age: 40, isCreditEligible: false }] },
  { income: 9_000 },
])('notes and steps have the same amounts in both languages for %j', (request) => {
  const { assumptions, subsidy } = ask([makePlan('a', 500), makePlan('b', 520)], request);
  const pairs = [
    [subsidy.detail, spanish.subsidy(subsidy)],
    ...assumptions.map((note) => [note.text, spanish.assumption(note)]),
    ...subsidy.steps.map((step) => [step.text, spanish.step(step).text]),
  ];
  const listNumbers = (text: string) => text.match(/\$?\d+(?:[,.]\d+)*%?/g);
  for (const [original, translated] of pairs) {
    expect(translated).not.toBe(original);
    expect([original, listNumbers(translated)]).toEqual([original, listNumbers(original)]);
  }
});

test.each([
  [{ copay: 250, per: 'day', deductibleApplies: 'first' }, '$250 de copago por día después del deducible'],
  [
    { copay: 5, coinsurance: 0.2, deductibleApplies: 'also' },
    '$5 de copago y 20% de coseguro, y luego el deducible',
  ],
  [{ copay: 0 }, 'Sin cargo'],
  [{ coinsurance: 1, tier: 'out-of-network' }, 'No cubierto (usted paga el 100%)'],
  [{}, 'No se indica el precio'],
  [{ text: 'No charge and a copay' }, '“No charge and a copay”'],
])('writes the price %j in Spanish', (price, text) => {
  expect(spanish.price(price)).toBe(text);
});

test.each([
  [35, 'visit', 'year', '35 consultas por año'],
  [1, 'item', '3 years', '1 artículo cada 3 años'],
  [2000, 'dollar', 'lifetime', '$2,000 de por vida'],
])('says the limit of %d %s per %s', (quantity, unit, period, text) => {
  expect(spanish.limit({ quantity, unit, period })).toBe(text);
});

test.each([
  { publisher: 'CMS', date: '2024-12-03', landscape: 'agrees' },
  { publisher: 'Georgia Access', landscape: 'unchecked' },
  { date: '2024-12-03', landscape: 'differs' },
  { landscape: 'unchecked' },
])('the source %j has the same date in both languages', (source) => {
  const listNumbers = (text) => text?.match(/\d+/g);
  expect(listNumbers(spanish.source(source))).toEqual(listNumbers(describeSource(source)));
});

test.each(['diabetes', 'insulina', 'terapia', 'psicologo'])(
  'the Spanish word "%s" finds a service',
  (text) => {
    expect(findNamedServices(text, spanish.services)).not.toEqual([]);
  },
);

test('the API names a missing plan by its plan ID, and the page in neither language', () => {
  const market = makeMarket([makePlan('a', 500)]);
  market.declared.missing.silver.push('example.com:11111TX0010001-01:2027');
  const { subsidy } = ask([], {}, { market });
  expect(subsidy.detail).toEndWith('has no rates (plan 11111TX0010001-01).');
  expect(english.subsidy(subsidy) + spanish.subsidy(subsidy)).not.toContain('11111');
});
