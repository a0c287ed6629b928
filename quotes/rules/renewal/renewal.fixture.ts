import { ask, makeMarket, makePlan } from '../market.fixture.ts';
import { carryOver } from './carried-over.ts';
import { toCrosswalk } from './crosswalk.ts';
import { renew } from './renewal.ts';

/** The letter of a name such as `B2` is the plan's insurer. */
export const toTestId = (name) => `1111${name.charCodeAt(0) - 64}TX001000${name[1]}`;

const reduced = { '04': [1500, 7000], '05': [500, 3000], '06': [0, 1000] };

/** A plan's limits for one person, and twice those for a family. */
export const limits = (deductible, outOfPocketLimit) => ({
  planCostShares: {
    deductible,
    outOfPocketLimit,
    familyDeductible: 2 * deductible,
    familyOutOfPocketLimit: 2 * outOfPocketLimit,
  },
});

/** Returns a plan's variants in a year. It is silver, and has cost-sharing reductions unless `metalLevel` is set. */
export const plan =
  (name, rate, { attributes, ...more } = {}) =>
  (year) =>
    ['01', '02', '03', ...(more.metalLevel ? [] : Object.keys(reduced))].map((variant) =>
      makePlan(name, rate, {
        objectId: `example.com:${toTestId(name)}-${variant}:${year}`,
        issuer: name[0],
        hasChildDental: true,
        attributes: { variant, ...attributes },
        ...limits(2000, 9000),
        ...more,
        ...(variant in reduced && limits(...reduced[variant])),
        ...(variant === '02' && limits(0, 0)),
      }),
    );

/** The request of a household that has `A1` in a variant. */
export const inVariant = (variant) => ({ currentPlan: `example.com:${toTestId('A1')}-${variant}:2026` });

/** Returns a county in which `A1`, `B1`, and `C1` cost $550 in 2026, and which has these plans in 2027. */
export function makeRenewalMarkets(plans, { current, rows, drugs, isDeclared = true, state = 'TX' } = {}) {
  const before = [plan('A1', 550, current), plan('B1', 550), plan('C1', 550)];
  return {
    state,
    before: makeMarket(
      before.flatMap((each) => each(2026)),
      2026,
    ),
    now: { ...makeMarket(plans.flatMap((each) => each(2027))), ...(!isDeclared && { declared: undefined }) },
    crosswalk: toCrosswalk(rows),
    drugsNow: drugs,
    drugsBefore: drugs,
  };
}

/** Quotes 2027 for someone of 40 who has had the plan `A1`, unless the overrides say otherwise. */
export function quoteRenewal(markets, overrides = {}) {
  const request = {
    people: [{ age: 40 }],
    income: undefined,
    include: ['expectedCost'],
    currentPlan: `example.com:${toTestId('A1')}:2026`,
    ...overrides,
  };
  const renewal = request.currentPlan && renew(request, request.currentPlan, markets);
  const { now: market, state, drugsNow: drugs } = markets;
  return {
    request,
    quote: { ...ask([], carryOver(request, renewal?.carriedOver), { market, state, drugs }), renewal },
  };
}

export const askRenewal = (plans, overrides, options) =>
  quoteRenewal(makeRenewalMarkets(plans, options), overrides);
