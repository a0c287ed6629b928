import { expect, test } from 'bun:test';
import { makeVariants } from '../../../files/checks/variants.fixture.ts';
import { findCreditEffect, listAffectedMarkets } from './credit-effect.ts';

const rated = (prices, more = {}) => ({
  premiums: [{ ratingArea: 1, counties: ['48201'], prices, ...more }],
});
const silver = (number, rate) => ({
  ...makeVariants(undefined, { number })[1],
  ehbShare: 1,
  ...rated({ 0: rate }),
});
const plans = [silver(1, 300), silver(2, 400), silver(3, 500)];
const [lowest, second, highest] = plans;
const whole = { benchmarkPlans: [{ kind: 'silver', objectIds: plans.map(({ objectId }) => objectId) }] };
const change = (before, values) => ({ before, after: { ...before, ...values } });
const tell = (changes, declared = whole) =>
  findCreditEffect(
    changes,
    listAffectedMarkets(changes).map((name) => ({ ...name, declared, plans })),
  );

test.each([
  [
    'a lower rate',
    [change(second, rated({ 0: 350 }))],
    /lowers .* area 1, .* \$400 to \$350 a month at age 40/,
  ],
  ['a rate above the next plan', [change(second, rated({ 0: 900 }))], /raises .* \$400 to \$500/],
  ['one age', [change(second, rated({ 0: 400, 64: 410 }))], /\$410 a month at age 64/],
  [
    'one ZIP code',
    [change(lowest, rated({ 0: 300 }, { counties: [], zipCodes: { 48201: ['77004'] } }))],
    /\$400 to \$500/,
  ],
  ['a withdrawal', [{ before: lowest }], /\$400 to \$500/],
  ['another metal level', [change(lowest, { metalLevel: 'Gold' })], /\$400 to \$500/],
  ['a new lowest plan', [{ after: silver(4, 200) }], /\$400 to \$300/],
  ['two new plans', [{ after: silver(4, 200) }, { after: silver(5, 250) }], /\$400 to \$250/],
  ['no EHB share', [change(highest, { ehbShare: undefined })], /lose their tax credit .* no EHB share/],
  ['withdrawing all', plans.map((before) => ({ before })), /lose their tax credit .* no silver plan/],
  ['a plan without a state', [{ after: { ...silver(4, 200), state: undefined } }], /unknown/],
])('%s may change credits', (_, changes, text) => {
  expect(tell(changes)).toEqual({ mayChange: true, lines: [expect.stringMatching(text)] });
});

test.each([
  ['withdrawing the most expensive plan', [{ before: highest }]],
  ['two plans that swap their rates', [change(lowest, rated({ 0: 400 })), change(second, rated({ 0: 300 }))]],
  ['a stored plan that is not declared', [change(silver(4, 600), rated({ 0: 100 }))]],
  ['an EHB share without rates', [change({ ...silver(4, 1), premiums: undefined }, { ehbShare: 0.99 })]],
])('%s changes no tax credit', (_, changes) => {
  expect(tell(changes)).toEqual({ mayChange: false, lines: [expect.stringContaining('moves no benchmark')] });
});

test('an undeclared market has no credits to change', () => {
  expect(tell([{ before: lowest }], {})).toEqual({
    mayChange: false,
    lines: [expect.stringContaining('not declared')],
  });
});

test("renaming a plan affects no market's tax credits", () => {
  expect(listAffectedMarkets([change(second, { planName: 'New' })])).toEqual([]);
});

test('each rating area has its own effect', () => {
  const inAreas = (...rates) => ({
    premiums: rates.map((rate, at) => ({ ratingArea: at + 1, counties: [`4800${at}`], prices: { 0: rate } })),
  });
  expect(tell([change({ ...second, ...inAreas(400, 400, 400) }, inAreas(390, 410, 400))]).lines).toEqual([
    expect.stringContaining('lowers the benchmark in rating area 1,'),
    expect.stringContaining('raises the benchmark in rating area 2,'),
  ]);
});
