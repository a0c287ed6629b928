/** The households of the gallery: a name, the plans of 2027, the request, and the rest of the setting. */
import { makeDrugData, statin, thinner } from '../rules/drugs/drugs.fixture.ts';
import { inVariant, limits, plan, toTestId } from '../rules/renewal/renewal.fixture.ts';

const issuers = { A: 'Alder', B: 'Birch', C: 'Cedar' };
const name = (id, level, more) => ({
  issuer: issuers[id[0]],
  planName: `${issuers[id[0]]} ${level}`,
  ...more,
});
const silver = (id, rate, more) => plan(id, rate, name(id, id[1] === '1' ? 'Silver' : 'Silver Select', more));
const designs = {
  Catastrophic: limits(10_000, 10_000),
  Bronze: { ...limits(7000, 9000), attributes: { hsaEligible: 'Yes' } },
  Gold: limits(500, 7000),
};
const design = (metalLevel, id = 'A1') => name(id, metalLevel, { metalLevel, ...designs[metalLevel] });
const other = (metalLevel, id, rate, more) => plan(id, rate, { ...design(metalLevel, id), ...more });

/** The current plan, unless a household says otherwise. */
export const current = name('A1', 'Silver');

const own = silver('A1', 600);
const calm = [own, silver('B1', 620)];
const cheaper = [own, silver('B1', 500)];
const ages = (...all) => ({ people: all.map((age) => ({ age })) });
const has = (metalLevel) => ({ current: design(metalLevel) });
const movesTo = (id) => ({ rows: [{ from: toTestId('A1'), to: id && toTestId(id) }] });
const takes = (price) => ({ people: [{ age: 40, drugs: [{ rxcui: thinner, price }] }] });
const lists = (tier, ...covering) => ({
  drugs: makeDrugData(
    Object.fromEntries(
      ['A1', 'A2', 'B1'].map((id) => [
        toTestId(id),
        [covering.includes(id) ? [thinner, tier] : [statin, 'GENERIC']],
      ]),
    ),
  ),
});
const inOhio = { state: 'OH' };

export const households = [
  ['nothing is cheaper', calm],
  ['a saving within the error of the estimate', [own, silver('B1', 585)]],
  ['a similar plan is cheaper', cheaper],
  ['the same insurer is about as cheap', [...cheaper, silver('A2', 510)]],
  ['too late for January', cheaper, { effectiveDate: '2027-02-01' }, { today: '2026-12-27' }],
  ['after open enrollment', cheaper, { effectiveDate: '2027-07-01' }, { today: '2027-06-10' }],
  [
    'a couple in gold, with a much cheaper bronze plan',
    [other('Gold', 'A1', 1000), other('Bronze', 'A2', 410), silver('B1', 800), silver('C1', 810)],
    { ...ages(60, 58), income: 80_000 },
    has('Gold'),
  ],
  [
    'bronze is cheaper on average, but not at worst',
    [silver('A1', 600, limits(2000, 5000)), other('Bronze', 'B1', 400)],
  ],
  ['gold saves on care', [own, other('Gold', 'B1', 620)], { people: [{ age: 55, pastUse: 'high' }] }],
  ['the switch gives up an HSA', [other('Bronze', 'A1', 560), other('Gold', 'A2', 580)], {}, has('Bronze')],
  ['the switch gives up a PPO', [silver('A1', 600, { planType: 'PPO' }), silver('B1', 500)]],
  [
    'bronze, although they qualify for Silver 94',
    [other('Bronze', 'A1', 400), silver('B1', 600), silver('C1', 600)],
    { income: 20_000 },
    has('Bronze'),
  ],
  [
    'bronze, where Silver 87 costs much more',
    [other('Bronze', 'A1', 400), silver('B1', 900), silver('C1', 900)],
    { ...ages(24), income: 31_000 },
    has('Bronze'),
  ],
  ['the cheaper plan lacks their drug', cheaper, takes(20), lists('PREFERRED-BRAND', 'A1')],
  ['the plan lacks a specialty drug', calm, takes(), lists('SPECIALTY', 'B1')],
  [
    'the successor drops their drug',
    [silver('A2', 600), silver('B1', 700)],
    takes(20),
    { ...movesTo('A2'), ...lists('PREFERRED-BRAND', 'A1') },
  ],
  [
    'their variant of the successor is not loaded',
    [silver('A1', 600, { metalLevel: 'Silver' }), silver('B1', 620)],
    { income: 20_000 },
  ],
  ['the insurer leaves', [silver('B1', 500), silver('C1', 520)]],
  [
    'the insurer leaves, after December 15',
    [silver('B1', 600), silver('C1', 620)],
    {},
    { today: '2026-12-27' },
  ],
  ['the insurer leaves, and bronze beats the similar plan', [silver('B1', 800), other('Bronze', 'C1', 400)]],
  ['the plan ends', cheaper, {}, movesTo()],
  ['the plan moves to another insurer', [silver('A2', 900), silver('B1', 620)], {}, movesTo('B1')],
  ['the successor is not loaded', [silver('A2', 600), silver('B1', 620)]],
  ['the credit is unknown', cheaper, { income: 30_000 }, { isDeclared: false }],
  [
    'Silver 94 without an income',
    [own, other('Bronze', 'B1', 300)],
    { ...inVariant('06'), income: undefined },
  ],
  ['just over the income limit', calm, { income: 64_500, previousIncome: 60_000 }],
  ['just over the income limit, as last year', calm, { ...ages(60, 60), income: 87_000 }],
  ['just under the poverty line', calm, { income: 15_700 }],
  ['a new credit', calm, { income: 40_000, previousIncome: 90_000 }],
  ['a new credit at the same income, with a cheaper plan', cheaper, { ...ages(58, 56), income: 86_000 }],
  [
    'a new credit in a state with its own exchange',
    calm,
    { income: 40_000, previousIncome: 90_000 },
    { state: 'GA' },
  ],
  ['weaker cost-sharing reductions', calm, { income: 30_000, previousIncome: 20_000 }],
  [
    'no longer eligible for a credit',
    calm,
    { ...inVariant('05'), people: [{ age: 42, isCreditEligible: false }], income: 28_000 },
  ],
  ['a child turns 26', calm, ages(55, 26)],
  ['turns 65 next year', cheaper, { ...ages(64), income: 50_000 }],
  [
    'turns 65 next year, and gold saves on care',
    [own, other('Gold', 'B1', 620)],
    { people: [{ age: 64, pastUse: 'high' }] },
  ],
  ['a spouse has turned 65', calm, { ...ages(61, 65), income: 60_000 }],
  ['has turned 65 since Silver 94 began', calm, { ...inVariant('06'), ...ages(65), income: 22_000 }],
  ['70 years old, in Silver 94', calm, { ...inVariant('06'), ...ages(70), income: 22_000 }],
  ['denied Medicaid, in Silver 94', calm, { ...inVariant('06'), income: 19_000 }, inOhio],
  [
    "the income has fallen to Medicaid's level",
    cheaper,
    { ...inVariant('05'), income: 19_000, previousIncome: 28_000 },
    inOhio,
  ],
  ['pays full price, but may qualify for Medicaid', calm, { income: 19_000 }, inOhio],
  ['a tribal member with zero cost sharing', calm, { ...inVariant('02'), income: 28_000 }],
  ['a tribal member with limited cost sharing', calm, { ...inVariant('03'), income: 60_000 }],
  [
    'a catastrophic plan at 45',
    [other('Catastrophic', 'A1', 300), silver('B1', 620)],
    ages(45),
    has('Catastrophic'),
  ],
  [
    'a catastrophic plan at 30',
    [other('Catastrophic', 'A1', 300), silver('B1', 620)],
    ages(30),
    has('Catastrophic'),
  ],
];
