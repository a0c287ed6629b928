import { expect, test } from 'bun:test';
import { searchByName } from './name-search.ts';

const blue = 'Blue Cross and Blue Shield of Texas';
const plans = [
  ['11111TX0010001', blue, 'Prairie Plus Silver HMO℠ 205'],
  ['11111TX0010002', blue, 'Prairie Silver HMO℠ 205'],
  ['11111TX0010003', blue, 'MyPrairie Bronze 7,500'],
  ['22222TX0010004', 'UnitedHealthcare', 'Silver Saver'],
  ['22222TX0010005', 'UnitedHealthcare', 'Silver Saver + Dental'],
  [
    '33333TX0010006',
    'Coastal Health Choice',
    'Harbor Silver 3500 ($0 Virtual Visits)',
    ['Harbor Silver 50 S06'],
  ],
  ['33333TX0010007', 'Coastal Health Choice', 'Harbor Silver 5000'],
  ['44444IA0010008', 'Wellmark Health Plan of Iowa, Inc.', 'Standard Gold'],
].map(([id, issuer, planName, variantNames]) => ({
  objectId: `example.com:${id}:2026`,
  issuer,
  planName,
  variantNames,
}));

function search(text: string) {
  const found = searchByName(plans, text);
  return [found.plans.map(({ objectId }) => Number(objectId.at(-6))), found.isInexact];
}

test.each([
  ['BCBS', [1, 2, 3, 8]],
  ['BlueCross BlueShield of Texas', [1, 2, 3]],
  ['bcbstx', [1, 2, 3]],
  ['United Healthcare', [4, 5]],
  ['united health care', [4, 5]],
  ['UHC', [4, 5]],
  ['CHC', [6, 7]],
  ['Coastal Insurance Company', [6, 7]],
  ['coas', [6, 7]],
])('"%s" finds the insurer’s plans', (text, numbers) => {
  const [found, isInexact] = search(text);
  expect([found.sort(), isInexact]).toEqual([numbers, false]);
});

test.each([
  ['PRAIRIE SILVER HMO SM 205', [2, 1]],
  ['Prairie Plus Silver HMO205', [1]],
  ['My Prairie Bronze $7500', [3]],
  ['UHC Silver-D Saver', [5, 4]],
  ['Plan ID: 33333tx0010006-05', [6]],
  ['22222', [4, 5]],
])('"%s" from a card finds the plan', (text, numbers) => {
  expect(search(text)).toEqual([numbers, false]);
});

test('a plan has the name of a variant only if that was typed', () => {
  const toNames = (text) => searchByName(plans, text).plans.map(({ planName }) => planName);
  expect(toNames('Harbor Silver 50')).toEqual(['Harbor Silver 50 S06']);
  expect(toNames('Harbor')).toEqual(['Harbor Silver 5000', 'Harbor Silver 3500 ($0 Virtual Visits)']);
});

test('a name that no plan has finds the closest ones, and says so', () => {
  const [[first], isInexact] = search('Harbor Silver 3500 Extra Savings');
  expect([first, isInexact]).toEqual([6, true]);
});

test('an unknown insurer finds no plan, and a blank search finds all', () => {
  expect(search('Humana')[0]).toEqual([]);
  expect(search(' ')[0]).toHaveLength(plans.length);
});
