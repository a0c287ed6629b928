import { describe, expect, test } from 'bun:test';
import { ask, makePlan } from '../market.fixture.ts';
import { toCatalog } from './catalog.ts';
import { makeLists } from './drugs.fixture.ts';
import { openLists } from './lists.ts';
import { lacksSpecialtyDrug } from './notes.ts';

const generic = (name, ...products) => ({ name, products });
const brand = (name, genericName, ...products) => ({ name, genericName, products });
const [statin, thinner, thinnerBrand, otherBrand, antibody, inhaler, largeInhaler, insulin, otherInsulin] = [
  '1',
  '2',
  '3',
  '4',
  '5',
  '6',
  '7',
  '8',
  '9',
];
const catalog = toCatalog({
  items: [
    generic('Velostatin (Oral Pill)', { rxcui: statin }),
    generic('Fluxaban (Oral Pill)', { rxcui: thinner }),
    brand('FLUXIS (Oral Pill)', 'fluxaban', { rxcui: thinnerBrand, genericRxcui: thinner }),
    brand('CLOTEX (Oral Pill)', 'fluxaban', { rxcui: otherBrand, genericRxcui: thinner }),
    brand('JOINTRA (Injectable)', 'jointumab', { rxcui: antibody }),
    brand(
      'AIRO (Inhalant)',
      'airolol',
      { rxcui: inhaler, strength: '60 puffs' },
      { rxcui: largeInhaler, strength: '200 puffs', medicine: inhaler },
    ),
    brand('SLOWLIN (Injectable)', 'insulin slow', { rxcui: insulin }),
    brand('FASTLIN (Injectable)', 'insulin fast', { rxcui: otherInsulin }),
  ],
});

const benefit = (code, deductibleApplies, more) => ({ code, covered: true, deductibleApplies, ...more });
const benefits = [
  benefit('generic-drugs', 'no', { copay: 10 }),
  benefit('preferred-brand-drugs', 'first', { copay: 60 }),
  benefit('non-preferred-brand-drugs', 'no', { coinsurance: 0.4 }),
  benefit('specialty-drugs', 'first', { coinsurance: 0.5 }),
];
const toId = (at) => `1111${at}TX0010001`;

/** Each plan has its own list, given by code, or none. Plans cost $400, $401 and so on, with a deductible of $2,000. */
function quoteLists(lists, person, { state, planYear, plan, ...request } = {}) {
  const plans = lists.map((_, at) => makePlan(toId(at), 400 + at, { benefits, ...plan }));
  const rows = lists.flatMap((list, at) =>
    list ? [[toId(at), list.length ? list : Object.entries(list)]] : [],
  );
  const drugs = { lists: openLists(makeLists(Object.fromEntries(rows))), catalog };
  const people = [{ age: 40, ...person }];
  return ask(plans, { income: undefined, people, ...request }, { drugs, state: state ?? 'OH', planYear });
}
const take = (...drugs) => ({
  drugs: drugs.map((each) => (typeof each === 'string' ? { rxcui: each } : each)),
});
const listDrugs = (...args) => quoteLists(...args).items.map(({ drugs }) => drugs[0]);

describe('the same medicine', () => {
  test.each([
    [
      'an ingredient is covered as its brand',
      thinner,
      thinnerBrand,
      { coverage: 'listed', listedAs: 'FLUXIS' },
    ],
    [
      'a brand is covered in another size',
      inhaler,
      largeInhaler,
      { coverage: 'listed', listedAs: 'AIRO (Inhalant) 200 puffs' },
    ],
    [
      'a brand has its generic',
      thinnerBrand,
      thinner,
      { coverage: 'generic-listed', alternative: { rxcui: thinner } },
    ],
    ['one brand is not another', thinnerBrand, otherBrand, { coverage: 'not-listed' }],
  ])('%s', (_, asked, listed, expected) => {
    expect(listDrugs([{ [listed]: 'GENERIC' }], take(asked))).toMatchObject([{ rxcui: asked, ...expected }]);
  });

  test('the code itself comes first, and an excluded brand does not count', () => {
    const lists = [
      { [thinner]: 'GENERIC', [thinnerBrand]: 'SPECIALTY' },
      { [thinnerBrand]: 'NON-FORMULARY' },
    ];
    expect(listDrugs(lists, take(thinner)).map(({ coverage, tier }) => tier ?? coverage)).toEqual([
      'GENERIC',
      'not-listed',
    ]);
  });
});

describe('a drug has one price in all plans', () => {
  const inTiers = (code, ...tiers) => tiers.map((tier) => ({ [code]: tier }));

  test.each([
    ['a generic', statin, inTiers(statin, 'GENERIC', 'BRAND', 'SPECIALTY'), 15],
    ['a generic that half of the lists call specialty', statin, inTiers(statin, 'GENERIC', 'SPECIALTY'), 763],
    ['a brand', thinnerBrand, inTiers(thinnerBrand, 'BRAND', 'GENERIC'), 763],
    ['an ingredient that is sold only as a brand', thinner, inTiers(thinnerBrand, 'BRAND', 'BRAND'), 763],
    [
      'an ingredient that one of two lists has as a brand',
      thinner,
      [{ [thinner]: 'GENERIC' }, { [thinnerBrand]: 'BRAND' }],
      15,
    ],
    ['a specialty brand', antibody, [{ [antibody]: 'SPECIALTY' }, { [statin]: 'GENERIC' }], 6474],
    ['an antibody that no list has', antibody, [undefined], 6474],
    ['a code without a name in a tier of brands', '99', inTiers('99', 'BRAND'), 763],
  ])('%s', (_, rxcui, lists, price) => {
    expect(listDrugs(lists, take(rxcui)).map(({ estimate }) => estimate.price)).toEqual(
      lists.map(() => price),
    );
  });

  test("unless the price is stated, or only the brand's generic is covered", () => {
    const lists = [{ [thinnerBrand]: 'BRAND' }, { [thinner]: 'GENERIC' }];
    expect(listDrugs(lists, take({ rxcui: thinnerBrand, price: 550 }))).toMatchObject([
      { estimate: { price: 550, priceSource: 'request' } },
      { estimate: { price: 15, priceSource: 'typical' } },
    ]);
  });
});

describe('an estimate', () => {
  test("is the drug's share of what the person's drugs cost by themselves", () => {
    const list = { [statin]: 'GENERIC', [thinnerBrand]: 'PREFERRED-BRAND', [inhaler]: 'PREFERRED-BRAND' };
    const care = [{ service: 'specialty-drugs', price: 90_000 }];
    const drugs = [statin, { rxcui: thinnerBrand, price: 750 }, { rxcui: inhaler, price: 250 }];
    const [item] = quoteLists([list], { care, ...take(...drugs) }).items;
    // The deductible lasts two months, and ten have the copay.
    expect(item.drugs.map(({ cost, estimatedCost }) => [cost, estimatedCost])).toEqual([
      [0, 120],
      [0, 2100],
      [0, 1100],
    ]);
  });

  test('stays under the out-of-pocket maximum, and is $0 in a preventive tier', () => {
    const lists = [{ [antibody]: 'SPECIALTY' }, { [antibody]: 'ACA-PREVENTIVE' }];
    expect(listDrugs(lists, take(antibody)).map(({ estimatedCost }) => estimatedCost)).toEqual([9000, 0]);
  });

  test('meets the drug deductible if the plan has one', () => {
    const plan = { planCostShares: { deductible: 2000, drugDeductible: 500, outOfPocketLimit: 9000 } };
    const [drug] = listDrugs([{ [thinnerBrand]: 'BRAND' }], take({ rxcui: thinnerBrand, price: 250 }), {
      plan,
    });
    expect(drug.estimatedCost).toBe(500 + 10 * 60);
  });

  test('is for one person, who has their own deductible and expected cost', () => {
    const quoteFor = (...people) =>
      quoteLists([{ [thinnerBrand]: 'BRAND' }], {}, { people, include: ['expectedCost'] }).items[0];
    const [taker, other] = [
      { age: 40, ...take({ rxcui: thinnerBrand, price: 1000 }) },
      { age: 40, careYear: 'low' },
    ];
    expect(quoteFor(taker, { ...taker }).drugs.map(({ estimatedCost }) => estimatedCost)).toEqual([
      2600, 2600,
    ]);
    const apart = quoteFor(taker).expectedCareCost + quoteFor(other).expectedCareCost;
    expect(Math.abs(quoteFor(taker, other).expectedCareCost - apart)).toBeLessThanOrEqual(1);
  });

  test('takes the more expensive of two tiers, and gives both amounts', () => {
    const list = [
      [thinnerBrand, 'GENERIC'],
      [thinnerBrand, 'NON-PREFERRED-BRAND'],
    ];
    expect(listDrugs([list], take({ rxcui: thinnerBrand, price: 100 }))).toMatchObject([
      {
        cost: undefined,
        estimatedCost: 480,
        estimate: { isServiceAssumed: true, otherService: 'generic-drugs', otherCost: 120 },
      },
    ]);
  });

  test("takes a benefit of the tier's own name", () => {
    const plan = { benefits: [...benefits, benefit('preferred-specialty-drugs', 'no', { copay: 100 })] };
    expect(listDrugs([{ [antibody]: 'PREFERRED-SPECIALTY' }], take(antibody), { plan })).toMatchObject([
      { estimatedCost: 1200, estimate: { isServiceAssumed: false } },
    ]);
  });

  test('uses the benefit for the kind of drug if the coverage is unknown', () => {
    const [{ drugs }] = quoteLists([undefined], take(statin, thinnerBrand, antibody)).items;
    expect(drugs.map(({ estimate }) => estimate.service)).toEqual([
      'generic-drugs',
      'preferred-brand-drugs',
      'specialty-drugs',
    ]);
  });

  test('adds nothing to the expected cost in a preventive tier', () => {
    const [withDrug, without] = [take(antibody), {}].map(
      (person) =>
        quoteLists(
          [{ [antibody]: 'ACA-PREVENTIVE' }],
          { pastUse: 'low', ...person },
          { include: ['expectedCost'] },
        ).items[0],
    );
    expect(withDrug.expectedCareCost).toBe(without.expectedCareCost);
  });

  test("enters each plan's expected cost at the price of what that plan covers", () => {
    const lists = [{ [thinnerBrand]: 'BRAND' }, { [thinner]: 'BRAND' }];
    const lastOf = (some) =>
      quoteLists(some, take(thinnerBrand), { include: ['expectedCost'] }).items.at(-1).expectedCareCost;
    expect(lastOf([lists[1], lists[0]])).toBe(lastOf([lists[0]]));
  });

  test('enters the expected cost as known care', () => {
    const expectedOf = (person) =>
      quoteLists([{ [thinnerBrand]: 'BRAND' }], person, { include: ['expectedCost'] }).items[0];
    const { expectedYearlyCost, badYearCost } = expectedOf({
      care: [{ service: 'preferred-brand-drugs', count: 12, price: 763 }],
    });
    expect(expectedOf(take(thinnerBrand))).toMatchObject({
      expectedYearlyCost,
      badYearCost,
      yearlyCost: undefined,
    });
  });
});

describe('a plan that does not cover a costly drug', () => {
  const lists = [
    { [statin]: 'GENERIC' },
    { [antibody]: 'TIER-FOUR', [statin]: 'TIER-ONE' },
    { [antibody]: 'SPECIALTY' },
  ];

  test.each(['yearlyCost', 'expectedYearlyCost', 'worstCase'])(
    'comes last by %s, and is never picked for it',
    (sort) => {
      for (const drug of [antibody, { rxcui: antibody, price: 7000 }]) {
        const { items, picks } = quoteLists(lists, take(drug), { sort, include: ['picks'] });
        expect(items.map(({ planName }) => planName)).toEqual([1, 2, 0].map(toId));
        expect(quoteLists(lists, take(drug), { sort, limit: 1 }).items[0].planName).toBe(toId(1));
        expect(picks[0].item.planName).toBe(toId(1));
        const won = picks.filter(({ item }) => item.planName === toId(0)).flatMap(({ lowest }) => lowest);
        expect(won.filter((rule) => rule !== 'netPremium')).toEqual([]);
      }
    },
  );

  test('includes a plan that lists the drug in a tier whose benefit is not covered', () => {
    const plan = { benefits: [{ code: 'specialty-drugs', covered: false }] };
    const [item] = quoteLists([{ [antibody]: 'SPECIALTY' }], take(antibody), { plan }).items;
    expect([item.uncoveredCost, item.drugs[0].estimatedCost]).toEqual([12 * 6474, 12 * 6474]);
  });

  test('includes a plan with the drug in the tier NOT-COVERED, unless it is never filled', () => {
    const quoteTier = (tier, fills) =>
      quoteLists([{ [antibody]: tier }], take({ rxcui: antibody, fills })).items[0];
    const items = [quoteTier('NOT-COVERED'), quoteTier('NON-FORMULARY'), quoteTier('NOT-COVERED', 0)];
    expect(items.map(({ uncoveredCost }) => uncoveredCost)).toEqual([12 * 6474, undefined, undefined]);
    expect(items.map(lacksSpecialtyDrug)).toEqual([true, false, false]);
  });

  test('keeps its worst case, and shows no total at a typical specialty price', () => {
    const [typical, stated] = [antibody, { rxcui: antibody, price: 7000 }].map(
      (drug) => quoteLists(lists, take(drug)).items[0],
    );
    expect([typical, stated]).toMatchObject([
      { worstCase: 13_800, uncoveredCost: 12 * 6474 },
      { worstCase: 13_800, uncoveredCost: 84_000 },
    ]);
    expect([typical, stated].map(lacksSpecialtyDrug)).toEqual([true, false]);
  });
});

describe('a state cap on insulin', () => {
  const costOf = (tier, state, planYear = 2027) => {
    const { items, assumptions } = quoteLists(
      [{ [insulin]: tier, [statin]: 'GENERIC' }],
      take({ rxcui: insulin, price: 300 }),
      { state, planYear },
    );
    const [{ cost, estimatedCost }] = items[0].drugs;
    return [cost, estimatedCost, assumptions.find(({ code }) => code.startsWith('insulin'))?.code];
  };

  test.each([
    ['PREFERRED-BRAND', 'TX', 2027, 300, 'insulin-cap'],
    ['NON-PREFERRED-BRAND', 'NY', 2027, 0, 'insulin-cap'],
    ['NON-PREFERRED-BRAND', 'OH', 2027, 1440, undefined],
    ['PREFERRED-BRAND', 'CA', 2027, 420, 'insulin-cap'],
    ['NON-PREFERRED-BRAND', 'CA', 2027, 1440, 'insulin-cap'],
    ['GENERIC', 'CA', 2026, 120, undefined],
    ['NON-PREFERRED-BRAND', 'MD', 2027, 1440, 'insulin-cap-not-applied'],
  ])('a year of %s insulin in %s in %d costs $%d', (tier, state, planYear, cost, note) => {
    expect(costOf(tier, state, planYear)).toEqual([cost, cost, note]);
  });

  test('does not apply to other drugs, or to insulin that is not covered', () => {
    const [{ drugs }] = quoteLists(
      [{ [thinnerBrand]: 'NON-PREFERRED-BRAND' }],
      take({ rxcui: thinnerBrand, price: 300 }, { rxcui: insulin, price: 300 }),
      { state: 'TX' },
    ).items;
    expect(drugs.map(({ cost, estimatedCost }) => [cost, estimatedCost])).toEqual([
      [1440, 1440],
      [3600, 3600],
    ]);
  });

  test("is shared by a person's insulins where the law says so", () => {
    const list = { [insulin]: 'GENERIC', [otherInsulin]: 'SPECIALTY' };
    const both = take({ rxcui: insulin, price: 300 }, { rxcui: otherInsulin, price: 300 });
    const costsIn = (state) => quoteLists([list], both, { state }).items[0].drugs.map(({ cost }) => cost);
    expect([costsIn('CO'), costsIn('AL')]).toEqual([
      [120, 1080],
      [120, 1200],
    ]);
  });

  test('is shared in the estimates, too, but never between people', () => {
    const list = { [insulin]: 'SPECIALTY', [otherInsulin]: 'SPECIALTY' };
    const people = [take(insulin, otherInsulin), take({ rxcui: insulin, price: 300 })].map((each) => ({
      age: 40,
      ...each,
    }));
    const quoteFor = (...some) => quoteLists([list], {}, { state: 'CO', people: some }).items[0];
    expect(quoteFor(...people).drugs.map(({ estimatedCost }) => estimatedCost)).toEqual([600, 600, 1200]);
    expect(quoteFor(people[1], { ...people[1] }).careCost).toBe(2400);
  });

  test('applies to the cheaper of two tiers if only that is preferred', () => {
    const list = ['PREFERRED-BRAND', 'NON-PREFERRED-BRAND'].map((tier) => [insulin, tier]);
    expect(listDrugs([list], take({ rxcui: insulin, price: 300 }), { state: 'CA' })).toMatchObject([
      { estimatedCost: 1440, estimate: { otherCost: 420 } },
    ]);
  });

  test('of $0 makes the cost exact without a price', () => {
    expect(listDrugs([{ [insulin]: 'SPECIALTY' }], take(insulin), { state: 'NY' })).toMatchObject([
      { cost: 0 },
    ]);
  });

  test('lowers the diabetes year and its expected cost', () => {
    const plan = {
      benefits: [
        ...benefits,
        ...['primary-care', 'specialist', 'laboratory', 'medical-equipment'].map((code) =>
          benefit(code, 'no', { copay: 0 }),
        ),
      ],
    };
    const [ohio, texas] = ['OH', 'TX'].map(
      (state) =>
        quoteLists([undefined], { careYear: 'diabetes' }, { state, plan, include: ['expectedCost'] })
          .items[0],
    );
    expect(texas.careCost).toBe(31 * 10 + 13 * 25);
    expect(texas.expectedCareCost).toBeLessThan(ohio.expectedCareCost);
  });
});
