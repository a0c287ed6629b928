import { expect, test } from 'bun:test';
import { conclude } from './conclusion.ts';

const make = (name: string, expectedYearlyCost?: number, worstCase?: number, past?: object) => ({
  name,
  offer: { item: { netPremium: 0, expectedYearlyCost, badYearCost: worstCase, worstCase }, past },
});
const bronze = make('Bronze ($0 Virtual Care)', 1_450, 8_250);

test.each([
  [
    [bronze, make('Silver', 1_700, 2_418)],
    'Silver costs a little more and protects you more. Counting care, it costs about $250 more a year than Bronze, and $5,832 less in the worst case.',
  ],
  [
    [bronze, make('Gold', 1_710, 7_000)],
    'Bronze has the lowest expected cost. Counting care, Gold costs about $260 more a year, but $1,250 less in the worst case.',
  ],
  [
    [make('Bronze (Vision)', 1_450, 9_000), bronze, make('Unrated')],
    'Bronze ($0 Virtual Care) has the lowest expected cost and worst case. Counting care, expect about $1,450 a year, and $8,250 in the worst case. This leaves out Unrated, for which we have no estimate.',
  ],
  [
    [bronze, make('Twin', 1_452, 8_250), make('Last year', 900, 1_000, {})],
    'These plans cost about the same. Counting care, expect about $1,450 a year, and $8,250 in the worst case.',
  ],
])('the conclusion of a plan comparison follows from its figures: case %#', (plans, sentences) => {
  const { title, text } = conclude(plans);
  expect(`${title} ${text}`).toBe(sentences);
});

test('a comparison has no conclusion if only one plan has an estimate', () => {
  expect(conclude([bronze, make('Unrated')])).toBeUndefined();
});
