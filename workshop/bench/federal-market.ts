/** A made-up market with the size and shape of the CMS Public Use Files. The same plans each time. */
import { counties } from '../../src/plan/places/counties.ts';

/** The size of the files for 2026, where each variant counts as a plan. */
export const federal = { plans: 22_059, benefits: 66, planYear: 2026 } as const;

export interface State {
  readonly code: string;
  /** The FIPS codes of each rating area's counties. Rating area 1 comes first. */
  readonly areas: readonly (readonly string[])[];
}

export interface Insurer {
  readonly id: number;
  readonly state: State;
  /** The numbers of the rating areas in which it sells. */
  readonly areas: readonly number[];
}

export interface StandardPlan {
  /** Counts all plans from 0. Prices vary with it. */
  readonly number: number;
  readonly id: string;
  readonly insurer: Insurer;
  readonly metalLevel: string;
  readonly isDental: boolean;
  readonly variants: readonly string[];
}

/** Each insurer sells 27 medical and 4 dental plans, in 144 variants. */
const portfolio = [
  { metalLevel: 'Silver', count: 10, variants: 7 },
  { metalLevel: 'Expanded Bronze', count: 9, variants: 4 },
  { metalLevel: 'Gold', count: 7, variants: 4 },
  { metalLevel: 'Catastrophic', count: 1, variants: 2 },
  { metalLevel: 'Low', count: 4, variants: 2 },
];

/** Five or six insurers sell in each county, so it has about 155 medical plans. Texas has a fifth of all plans. */
const stateSizes = [
  { code: 'TX', insurers: 32, areas: 27, areasOfInsurer: 5 },
  ...'AL AZ FL IN KS LA MO NC OH OK SC TN UT WI WV WY'
    .split(' ')
    .map((code) => ({ code, insurers: 8, areas: 12, areasOfInsurer: 8 })),
];

function makeState(code: string, areaCount: number): State {
  const codes = [...counties.values()].filter(({ state }) => state === code).map(({ county }) => county);
  const areas = Array.from({ length: areaCount }, (_, area) =>
    codes.filter((_, index) => index % areaCount === area),
  );
  return { code, areas };
}

function* listInsurers(): Generator<Insurer> {
  let id = 10_000;
  for (const { code, insurers, areas, areasOfInsurer } of stateSizes) {
    const state = makeState(code, areas);
    for (let insurer = 0; insurer < insurers; insurer++) {
      const toArea = (_: unknown, index: number) => ((insurer * areasOfInsurer + index) % areas) + 1;
      yield { id: id++, state, areas: Array.from({ length: areasOfInsurer }, toArea) };
    }
  }
}

/** Returns the plans of all states, which have `federal.plans` variants together. */
export const listPlans = (): StandardPlan[] =>
  makePlans(
    [...listInsurers()].map((insurer) => ({ insurer, portfolio })),
    federal.plans,
  );

export const listTexasPlans = (): StandardPlan[] =>
  listPlans().filter(({ insurer }) => insurer.state.code === 'TX');

/** Returns a market in Harris County, TX, as large as the real one: 120 medical and 44 dental plans in 23 service areas. */
export function listHoustonPlans(): StandardPlan[] {
  const state = { code: 'TX', areas: [['48201']] };
  const medical = [
    { metalLevel: 'Silver', count: 4, variants: 7 },
    { metalLevel: 'Expanded Bronze', count: 3, variants: 4 },
    { metalLevel: 'Gold', count: 3, variants: 4 },
  ];
  const dental = [{ metalLevel: 'Low', count: 4, variants: 2 }];
  return makePlans(
    Array.from({ length: 23 }, (_, at) => ({
      insurer: { id: 10_000 + at, state, areas: [1] },
      portfolio: at < 12 ? medical : dental,
    })),
  );
}

function makePlans(
  sellers: readonly { readonly insurer: Insurer; readonly portfolio: typeof portfolio }[],
  maxVariants = Number.POSITIVE_INFINITY,
): StandardPlan[] {
  const plans: StandardPlan[] = [];
  let left = maxVariants;
  for (const { insurer, portfolio } of sellers) {
    for (const { metalLevel, count, variants } of portfolio) {
      for (let made = 0; made < count && left > 0; made++) {
        const number = plans.length;
        const variantCount = Math.min(variants, left);
        left -= variantCount;
        plans.push({
          number,
          id: `${insurer.id}${insurer.state.code}${String(number).padStart(7, '0')}`,
          insurer,
          metalLevel,
          isDental: metalLevel === 'Low',
          variants: Array.from({ length: variantCount }, (_, variant) => `0${variant}`),
        });
      }
    }
  }
  return plans;
}
