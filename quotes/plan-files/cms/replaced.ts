import { priceMembers } from '../../../src/plan/document/merge.ts';
import { careCosts } from '../../../src/plan/rates/make.ts';
import type { Plan } from '../../../src/plan/types.ts';
import type { CmsFiles } from './choose-files.ts';
import { attributeNames, documentNames } from './plan.ts';

/**
 * The properties that the federal CMS file of plans always states, if only as absent. An import leaves the other
 * properties alone, except for rates and the parts that `findReplaced` adds.
 */
const stated: readonly (keyof Plan)[] = [
  '_org',
  'objectId',
  'objectType',
  'planType',
  'creationDate',
  'planName',
  'issuer',
  'planYear',
  'validFrom',
  'validTo',
  'state',
  'market',
  'metalLevel',
  'ehbShare',
  'offeredTo',
  ...careCosts,
];

const ids = ['_org', 'objectId', 'objectType'];
const statedInCostShares = new Set([
  ...ids,
  'deductible',
  'familyDeductible',
  'familyDeductiblePerPerson',
  'drugDeductible',
  'familyDrugDeductible',
  'familyDrugDeductiblePerPerson',
  'outOfPocketLimit',
  'familyOutOfPocketLimit',
  'familyOutOfPocketLimitPerPerson',
  'otherTiers',
]);
const statedInBenefits = new Set([
  ...ids,
  ...priceMembers,
  'code',
  'name',
  'otherTiers',
  'limit',
  'freeVisits',
  'copayVisits',
  'maxCopayDays',
  'maxCoinsurance',
  'isExcludedFromOutOfPocketLimit',
  'exclusions',
  'notes',
]);

/** Returns the part of a stored plan that these files replace, apart from its rates. */
export function findReplaced(stored: Plan, { benefits, networks }: CmsFiles): Plan {
  // The cast is safe, because the required properties that `stated` lacks are added below.
  const plan = pick(stored, stated) as Plan;
  return {
    ...plan,
    linkedPlanServices: [],
    planCostShares: keepStated(stored.planCostShares, statedInCostShares),
    benefits: (benefits && stored.benefits?.map((each) => keepStated(each, statedInBenefits))) ?? [],
    attributes: pick(stored.attributes, attributeNames),
    documents: pick(stored.documents, [...documentNames, ...(networks ? ['providerDirectory'] : [])]),
  };
}

/** Keeps only the properties in `names`. Avoids needless copies, because a year's files have 1.5 million benefits. */
function keepStated<Part extends Readonly<Record<string, unknown>>>(
  part: Part,
  names: ReadonlySet<string>,
): Part {
  // The cast is safe, because `names` includes all required properties.
  return Object.keys(part).every((name) => names.has(name)) ? part : (pick(part, [...names]) as Part);
}

const pick = <Value>(entries: Readonly<Record<string, Value>> | undefined, names: readonly string[]) =>
  Object.fromEntries(Object.entries(entries ?? {}).filter(([name]) => names.includes(name)));
