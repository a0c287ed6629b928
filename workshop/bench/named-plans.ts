/** The plans of `federal-market.ts` as they are stored, with names as long as real ones. */
import { toServiceCode } from '../../src/plan/care/service-codes.ts';
import { toObjectId } from '../../src/plan/id.ts';
import { states } from '../../src/plan/states.ts';
import type { Plan } from '../../src/plan/types.ts';
import { benefitNames, toDesign } from './federal-benefits.ts';
import { federal, listPlans, type StandardPlan } from './federal-market.ts';

export const org = 'example.com';

const brands = ['Larkspur', 'Juniper', 'Cedar Ridge', 'Green Heron', 'BlueStem', 'StoneBridge', 'Alder'];
const products = ['Classic', 'Everyday', 'SaveWise Standard', 'Complete Choice', 'Value'];
const extras = ['HSA', '+ Vision + Adult Dental', '($0 Virtual Urgent Care, No Referrals)'];

const services = benefitNames.map((name) => ({ name, code: toServiceCode(name) }));

/** Of seven benefits, one is not covered, two have coinsurance, and four have a copay of up to $95. */
function toPrice(design: number) {
  const kind = Math.floor(design / 3) % 7;
  if (kind === 0) return { covered: false };
  if (kind <= 2) return { covered: true, coinsurance: kind / 5, deductibleApplies: 'first' } as const;
  return { covered: true, copay: (design % 20) * 5, deductibleApplies: kind === 3 ? 'first' : 'no' } as const;
}

const pick = (values: readonly string[], at: number) => values[at % values.length] ?? '';

/** Returns a function for each variant that makes it with a number of benefits. */
export const listNamedPlans = () =>
  listPlans().flatMap((plan) =>
    plan.variants.map((variant) => (benefits: number) => toPlan(plan, variant, benefits)),
  );

function toPlan(plan: StandardPlan, variant: string, benefits: number): Plan {
  const { number, id, insurer, metalLevel } = plan;
  const { planYear } = federal;
  const { code: state, areas } = insurer.state;
  const hiosPlanId = `${id}-${variant}`;
  const objectId = toObjectId(org, hiosPlanId, planYear);
  const part = (name: string) => ({ _org: org, objectId: `${objectId}:${name}` });
  const deductible = (number % 89) * 100;
  return {
    _org: org,
    objectId,
    objectType: 'plan',
    planName: `${pick(products, number)} ${metalLevel} ${deductible} ${pick(extras, number)}`,
    issuer: `${pick(brands, insurer.id)} Health of ${states[state]}`,
    planType: pick(['HMO', 'PPO', 'EPO', 'POS'], number),
    creationDate: `${planYear}-01-01`,
    planYear,
    state,
    metalLevel,
    attributes: { hiosPlanId, variant },
    premiums: insurer.areas.map((ratingArea) => ({
      ratingArea,
      counties: [...(areas[ratingArea - 1] ?? [])],
      prices: { 0: 400 },
    })),
    planCostShares: { ...part('costs'), objectType: 'membercostshare', deductible, copay: 90 },
    linkedPlanServices: [],
    benefits: services.slice(0, benefits).map((service, at) => ({
      ...part(service.code),
      objectType: 'benefit',
      ...service,
      ...toPrice(toDesign(plan, variant) + at),
    })),
  };
}
