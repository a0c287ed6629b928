import { byImportance } from '../../plan/benefits.ts';
import { type ChangeLine, describeRevisions, findChanges } from '../../plan/describe.ts';
import type { Plan } from '../../plan/types.ts';
import { listTerms } from '../plan/terms.ts';

const traits = { hsaEligible: 'HSA-eligible', referralRequired: 'Referral required' };

/** Says what changes for members in network, limits and common services first. */
export function listBenefitChanges(from: Plan, to: Plan, isFamily: boolean): ChangeLine[] {
  const [before, after] = [toCoverage(from, isFamily), toCoverage(to, isFamily)];
  const [lines = []] = describeRevisions(after, [findChanges(before, after).changes]);
  const changedTraits = Object.entries(traits).flatMap(([key, name]) => {
    const [was, is] = [from.attributes?.[key], to.attributes?.[key]];
    return was === undefined || is === undefined || was === is ? [] : [{ name, from: was, to: is }];
  });
  return [...changedTraits, ...lines];
}

/** Leaves out rates, dates and the insurer's remarks, which differ every year. */
function toCoverage(plan: Plan, isFamily: boolean): Plan {
  const { objectId, planType, metalLevel, planCostShares, linkedPlanServices, benefits = [] } = plan;
  const { copay, otherTiers, ...limits } = planCostShares;
  const applying = Object.entries(limits).filter(([name]) => isFamily || !name.startsWith('family'));
  const coverage = {
    objectId,
    metalLevel,
    planType,
    planCostShares: Object.fromEntries(applying),
    benefits: benefits.toSorted(byImportance).map((benefit) => {
      const { code, name, covered, copay, coinsurance, per, deductibleApplies } = benefit;
      const text = copay === undefined && coinsurance === undefined ? benefit.text : undefined;
      const terms = listTerms(benefit).join('; ') || 'None';
      return { objectId: name, code, name, covered, copay, coinsurance, per, deductibleApplies, text, terms };
    }),
    linkedPlanServices,
  };
  // Differences are found in any JSON, and described from the benefits and services alone.
  return coverage as unknown as Plan;
}
