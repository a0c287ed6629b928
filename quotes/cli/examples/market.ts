/** A made-up but complete market in five Texas counties, for two years. The same input always gives the same plans. */

import { ageCurve } from '../../../files/checks/age-curve.ts';
import type { Variant } from '../../../src/plan/id.ts';
import { countsTowardBenchmark, findKind } from '../../../src/plan/kind.ts';
import { makePlan, type PlanDraft } from '../../../src/plan/rates/make.ts';
import { ageBands } from '../../../src/plan/rating/premium.ts';
import type { Plan, Premium } from '../../../src/plan/types.ts';
import {
  type Design,
  designs,
  listVariants,
  toBenefits,
  toDentalBenefits,
  toDesignOfYear,
  toEarlierDesign,
} from './designs.ts';

export const exampleState = 'TX';
export const exampleYears = [2026, 2027] as const;

const houston = { ratingArea: 10, counties: ['48157', '48201', '48339'], factor: 1 };
const dallas = { ratingArea: 8, counties: ['48085', '48113'], factor: 1.05 };

type Draft = PlanDraft & { readonly ehbShare: number };

interface Insurer {
  readonly id: string;
  readonly name: string;
  readonly planType: string;
  /** The silver premium of a 21-year-old in Houston in the first year. */
  readonly rate: number;
  readonly ehbShare: number;
  readonly hasChildDental: boolean;
  readonly areas: readonly (typeof houston)[];
  readonly individual: readonly (keyof typeof designs)[];
  readonly smallGroup: readonly (keyof typeof designs)[];
  readonly dental: readonly ('Low' | 'High')[];
}

const insurers: readonly Insurer[] = [
  {
    id: '98101',
    name: 'Bayou Lantern',
    planType: 'HMO',
    rate: 412,
    ehbShare: 0.9974,
    hasChildDental: false,
    areas: [houston],
    individual: ['Catastrophic', 'Bronze', 'Silver', 'Gold'],
    smallGroup: [],
    dental: ['Low'],
  },
  {
    id: '98102',
    name: 'Paper Armadillo',
    planType: 'EPO',
    rate: 431,
    ehbShare: 0.9631,
    hasChildDental: true,
    areas: [houston, dallas],
    individual: ['Bronze HSA', 'Silver', 'Gold'],
    smallGroup: ['Bronze HSA', 'Silver'],
    dental: ['Low'],
  },
  {
    id: '98103',
    name: 'Tin Windmill',
    planType: 'PPO',
    rate: 468,
    ehbShare: 1,
    hasChildDental: false,
    areas: [houston, dallas],
    individual: ['Bronze', 'Silver', 'Platinum'],
    smallGroup: ['Silver', 'Gold'],
    dental: ['Low', 'High'],
  },
];

/** In the first year, this plan has another id and name. The crosswalk leads from one to the other. */
const replaced = { from: '98103TX0010009', to: '98103TX0010002', name: 'Silver Classic' };
const exampleCrosswalk = [{ from: replaced.from, to: replaced.to, reason: 2 }];
const yearlyIncrease = 1.08;
const quarters = [
  ['01-01', '03-31'],
  ['04-01', '06-30'],
  ['07-01', '09-30'],
  ['10-01', '12-31'],
] as const;

export function makeExampleMarket(org: string): Plan[] {
  const drafts = exampleYears.flatMap((year) =>
    insurers.flatMap((insurer) => [
      ...draftIndividual(insurer, year),
      ...draftSmallGroup(insurer, year),
      ...draftDental(insurer, year),
    ]),
  );
  return drafts.map((draft) => ({ ...makePlan(org, draft), ehbShare: draft.ehbShare }));
}

/** Returns the `benchmarkPlans` that declare one year of the market to be whole. */
export function listBenchmarkPlans(plans: readonly Plan[], planYear: number) {
  return plans
    .filter((plan) => plan.planYear === planYear && countsTowardBenchmark(findKind(plan)))
    .map((plan) => ({
      kind: findKind(plan).isDental ? 'dental' : 'silver',
      counties: plan.premiums?.flatMap(({ counties = [] }) => counties) ?? [],
      objectIds: [plan.objectId],
    }));
}

function draftIndividual(insurer: Insurer, year: number): Draft[] {
  return insurer.individual.flatMap((name, index) => {
    const rate = toRate(insurer, year, designs[name]);
    const premiums = insurer.areas.map(({ factor, ...area }) => ({
      ...area,
      prices: byAge(rate * factor),
      tobaccoPrices: byAge(rate * factor, 1.15),
    }));
    return listVariants(toDesignOfYear(designs[name], year)).map(([variant, design]) => {
      const plan = { id: toId(insurer, 1, index, variant), name, design, premiums };
      if (year !== exampleYears[0]) return draftMedical(insurer, year, plan);
      const former = plan.id.startsWith(replaced.to) && {
        id: `${replaced.from}-${variant}`,
        name: replaced.name,
      };
      return draftMedical(insurer, year, { ...plan, ...former, design: toEarlierDesign(design) });
    });
  });
}

function draftSmallGroup(insurer: Insurer, year: number): Draft[] {
  return insurer.smallGroup.map((name, index) => {
    const design = designs[name];
    const premiums = insurer.areas.flatMap(({ factor, ...area }) =>
      quarters.map(([first, last], quarter) => ({
        ...area,
        validFrom: `${year}-${first}`,
        validTo: `${year}-${last}`,
        prices: byAge(toRate(insurer, year, design) * factor * (0.95 + 0.015 * quarter)),
      })),
    );
    const id = toId(insurer, 2, index, '01');
    const draft = draftMedical(insurer, year, { id, name: `Business ${name}`, design, premiums });
    return { ...draft, texts: { ...draft.texts, market: 'SHOP (Small Group)' } };
  });
}

function draftDental(insurer: Insurer, year: number): Draft[] {
  return insurer.dental.map((level, index) => {
    const rate = toRate(insurer, year, { rate: level === 'High' ? 0.08 : 0.05 });
    const premiums = insurer.areas.map(({ factor, ...area }) => ({
      ...area,
      prices: { '0': roundToCent(rate * factor), '19': roundToCent(rate * factor * 0.9) },
    }));
    const draft = draftCommon(insurer, year, toId(insurer, 3, index, '01'), `Dental ${level}`, level);
    return {
      ...draft,
      amounts: { deductible: 50, outOfPocketLimit: 450, familyOutOfPocketLimit: 900 },
      benefits: toDentalBenefits(true, level === 'High'),
      attributes: { ...draft.attributes, dentalOnly: 'Yes' },
      costs: { premiums },
      ehbShare: 1,
    };
  });
}

function draftMedical(
  insurer: Insurer,
  year: number,
  { id, name, design, premiums }: { id: string; name: string; design: Design; premiums: Premium[] },
): Draft {
  const { deductible, outOfPocketLimit } = design;
  const draft = draftCommon(insurer, year, id, name, design.metalLevel);
  return {
    ...draft,
    amounts: {
      deductible,
      familyDeductible: 2 * deductible,
      outOfPocketLimit,
      familyOutOfPocketLimit: 2 * outOfPocketLimit,
    },
    benefits: [...toBenefits(design), ...toDentalBenefits(insurer.hasChildDental, false)],
    attributes: {
      ...draft.attributes,
      hsaEligible: design.isHsaEligible ? 'Yes' : 'No',
      referralRequired: insurer.planType === 'HMO' ? 'Yes' : 'No',
    },
    costs: { premiums },
    ehbShare: insurer.ehbShare,
  };
}

function draftCommon(insurer: Insurer, planYear: number, id: string, name: string, metalLevel: string) {
  return {
    id,
    planYear,
    planType: insurer.planType,
    validFrom: `${planYear}-01-01`,
    validTo: `${planYear}-12-31`,
    texts: {
      planName: `${insurer.name} ${name}`,
      issuer: `${insurer.name} (fictional)`,
      state: exampleState,
      market: 'Individual',
      metalLevel,
    },
    otherTiers: [],
    documents: {},
    attributes: { fictional: 'Yes', hiosPlanId: id, variant: id.slice(-2) },
  };
}

const toId = ({ id }: Insurer, product: number, index: number, variant: Variant): string =>
  `${id}${exampleState}00${product}000${index + 1}-${variant}`;

const toRate = (insurer: Insurer, year: number, { rate }: Pick<Design, 'rate'>): number =>
  insurer.rate * rate * yearlyIncrease ** (year - exampleYears[0]);

const roundToCent = (dollars: number): number => Math.round(dollars * 100) / 100;

function byAge(rate: number, adultSurcharge = 1): Record<string, number> {
  return Object.fromEntries(
    ageBands.map((age, index) => {
      const factor = ((ageCurve[index] ?? 0) / 1_000) * (age >= 21 ? adultSurcharge : 1);
      return [age, roundToCent(rate * factor)];
    }),
  );
}

export function listDeclarations(plans: readonly Plan[], year: number) {
  const benchmark = ['benchmarkPlans', listBenchmarkPlans(plans, year)] as const;
  return year === exampleYears[0] ? [benchmark] : [benchmark, ['crosswalk', exampleCrosswalk] as const];
}
