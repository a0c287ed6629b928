import { expect, test } from 'bun:test';
import { listMarketMoves, listNewlyOptional } from './market-moves.ts';

const soldIn = (...counties) => ({ premiums: [{ ratingArea: 1, counties }] });
const silver = {
  objectId: 'p',
  _org: 'o',
  state: 'TX',
  planYear: 2027,
  metalLevel: 'Silver',
  ...soldIn('48201', '48339'),
};

test.each([
  ['a new silver plan', undefined, {}, ['enters 2027']],
  ['a new dental plan', undefined, { metalLevel: 'Low' }, ['enters 2027']],
  ['a new gold plan', undefined, { metalLevel: 'Gold' }, []],
  ['a new fictional plan', undefined, { attributes: { fictional: 'Yes' } }, []],
  ['a plan that becomes silver', { metalLevel: 'Gold' }, {}, ['enters 2027']],
  ['a deleted plan', {}, undefined, ['leaves 2027']],
  ['a plan that gives up a county', {}, soldIn('48201'), ['leaves 2027']],
  ['a plan that gains a county', soldIn('48201'), {}, []],
  ['a plan that changes its year', {}, { planYear: 2028 }, ['leaves 2027', 'enters 2028']],
])('lists the markets that are entered or left by %s', (_, before, after, expected) => {
  const moves = listMarketMoves('p', before && { ...silver, ...before }, after && { ...silver, ...after });
  expect(moves.map(({ direction, market }) => `${direction} ${market.planYear}`)).toEqual(expected);
});

test('a plan becomes optional for the benchmark only by entering a declared market, or if it was declared', () => {
  const moves = [
    { objectId: 'new', direction: 'enters' },
    { objectId: 'declared', direction: 'leaves' },
    { objectId: 'draft', direction: 'leaves' },
  ];
  expect(listNewlyOptional({ benchmarkPlans: [{ kind: 'silver', objectIds: ['declared'] }] }, moves)).toEqual(
    ['new', 'declared'],
  );
  expect(listNewlyOptional({}, moves)).toEqual([]);
});
