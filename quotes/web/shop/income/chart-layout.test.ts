import { expect, test } from 'bun:test';
import fc from 'fast-check';
import { ask } from '../../../rules/market.fixture.ts';
import { plans } from '../../../rules/quote/by-income.fixture.ts';
import { lineHeight } from './chart-labels.ts';
import { layOut } from './chart-layout.ts';
import { listStops, moveTo } from './stops.ts';

const cases = fc.record({
  ages: fc.array(fc.constantFrom(0, 3, 12, 20), { maxLength: 5 }).map((others) => [60, ...others]),
  income: fc.integer({ min: 0, max: 400_000 }),
  state: fc.constantFrom('TX', 'FL', 'OH', 'AK', 'NY', 'MN', 'NM'),
  planYear: fc.constantFrom(2025, 2027),
  // 294 is what a phone of 360 pixels leaves.
  width: fc.constantFrom(294, 324, 620),
  letter: fc.constantFrom(5, 6, 7.5),
});

function findStops({ ages, income, state, planYear }) {
  const { byIncome } = ask(plans, { people: ages, income, include: ['byIncome'] }, { state, planYear });
  return listStops(byIncome.at(-1).ranges, income);
}

test('labels stay inside the chart and apart, and the marked income always has one', () => {
  fc.assert(
    fc.property(cases, fc.nat(), ({ width, letter, ...given }, at) => {
      const stops = findStops(given);
      const mark = { stop: stops[at % stops.length], text: '$123,456: $1,234' };
      const measure = (text) => letter * text.length;
      const { labels, height } = layOut({ stops, mark, ages: given.ages, width, measure });
      expect(labels.map(({ text }) => text)).toContain(mark.text);
      const faults = labels.filter(
        (a) =>
          !(a.x >= 0 && a.x + a.width <= width && a.y >= 0 && a.y + lineHeight <= height) ||
          labels.some(
            (b) => a !== b && a.x < b.x + b.width && b.x < a.x + a.width && Math.abs(a.y - b.y) < lineHeight,
          ),
      );
      expect(faults).toEqual([]);
    }),
    { seed: 79, numRuns: 150 },
  );
});

test('arrow keys reach every stop of the slider, including the entered income and both sides of each limit', () => {
  fc.assert(
    fc.property(cases, (given) => {
      const stops = findStops(given);
      const reached = [stops[0]];
      // A slider reports no value beyond its end.
      while (reached.at(-1).at < stops.at(-1).at)
        reached.push(moveTo(stops, reached.at(-1), reached.at(-1).at + 1));
      const limits = stops.flatMap(({ range: { from } }) => (from === 0 ? [] : [from - 1, from]));
      expect(reached.map(({ income }) => income)).toEqual(expect.arrayContaining([given.income, ...limits]));
    }),
    { seed: 79, numRuns: 50 },
  );
});
