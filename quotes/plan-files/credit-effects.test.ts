import { describe, expect, test } from 'bun:test';
import { readUndoEffect } from '../../files/plans/change-sets/credits.ts';
import { plan, rated, toHistory } from '../../files/plans/change-sets/history.fixture.ts';
import {
  benchmarkPlans,
  completes,
  makeSilver,
  openMarket,
  openStore,
  review,
} from '../../files/plans/review/review.fixture.ts';

describe('markets', () => {
  test('a new cheapest plan lowers the benchmark', async () => {
    const store = openMarket();
    store.markets['TX 2026'] = { benchmarkPlans };
    const { credits, undeclared } = await review(store, JSON.stringify(makeSilver(3, 300)));
    expect(credits.lines).toEqual([
      expect.stringMatching(/^This lowers the benchmark .* from \$639 to \$511\.20 /),
    ]);
    expect(undeclared).toEqual([]);
  });

  test('a year that is declared complete gets a benchmark', async () => {
    const file = JSON.stringify(makeSilver(2, 500));
    expect((await review(openStore(), file)).undeclared).toMatchObject(completes);
    for (const found of [
      await review(openStore(), file, { completes }),
      await review(openMarket(), undefined, { completes }),
    ])
      expect(found.credits.lines).toEqual([expect.stringMatching(/^This sets a benchmark .* \$639 /)]);
  });
});

test.each([
  ['has rates', [rated], true],
  ['had rates before the change', [rated, plan], true],
  ['has no rates', [plan], false],
])(
  'in an undeclared market, an undo warns of tax credits only with rates: a plan that %s',
  async (_, plans, mayChange) => {
    const { send, writes } = toHistory(...plans.map((each) => ['alice', each]));
    const marked = { ...writes.at(-1), marks: ['undeclared-market'] };
    expect(await readUndoEffect(send, [marked], { conflicts: [] })).toMatchObject({
      mayChange,
    });
  },
);
