import { expect, test } from 'bun:test';
import { describeFindings, takeTurns } from './bench/harness/turns.ts';

test('two benchmarked versions alternate in going first, and each keeps its own results', async () => {
  const order = [];
  const turns = await takeTurns(['own', 'other'], 2, async (side, turn) => {
    order.push(side);
    return `${side} ${turn}`;
  });
  expect(order).toEqual(['own', 'other', 'other', 'own']);
  expect(turns).toEqual([
    ['own 0', 'other 0'],
    ['own 1', 'other 1'],
  ]);
});

test('the ratio is the median of the turns’ ratios, with their range', () => {
  const turns = [
    [10, 20],
    [20, 80],
    [90, 100],
  ];
  const answers = new Map([['a quote', [{ total: 1 }, { total: 1 }]]]);
  const report = describeFindings({ measures: [{ name: 'time', turns }], answers }, 'main');
  expect(report).toMatch(/^time +20 +80 +0\.50 +0\.25 to 0\.90 +3$/m);
  expect(report).toEndWith('The answers are the same on both sides (1 compared).');
});

test('a report that has compared no answers does not call them the same', () => {
  const report = describeFindings({ measures: [], answers: new Map() }, 'main');
  expect(report).toEndWith('This benchmark compares no answers.');
});

test.each([
  [{ items: [{ premium: 2 }] }, 'a quote: /items/0/premium is 1 here, and 2 in main.'],
  [{ items: [{ premium: 1 }], total: 1 }, 'a quote: /total is missing here, and 1 in main.'],
])('a benchmark a report names the first difference from the answer %j', (other, difference) => {
  const answers = new Map([['a quote', [{ items: [{ premium: 1 }] }, other]]]);
  const report = describeFindings({ measures: [], answers }, 'main');
  expect(report).toContain('Warning: 1 of 1 answers differ');
  expect(report).toEndWith(difference);
});
