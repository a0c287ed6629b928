import type { Plan } from '../../../plan/types.ts';
import { careCosts } from '../../rules/document/make.ts';
import type { CmsFiles } from './choose-files.ts';
import { attributeNames, documentNames } from './plan.ts';

/** What the files always state about a plan, if only that it is absent. They say nothing about other properties. */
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
  'planCostShares',
  ...careCosts,
];

/** Returns the part of a stored plan that these files replace, apart from its rates. */
export function findReplaced(stored: Plan, { benefits, networks }: CmsFiles): Plan {
  // It has the required properties, except for the list below.
  const plan = pick(stored, stated) as Plan;
  return {
    ...plan,
    linkedPlanServices: [],
    benefits: benefits === undefined ? [] : (stored.benefits ?? []),
    attributes: pick(stored.attributes, attributeNames),
    documents: pick(stored.documents, [...documentNames, ...(networks ? ['providerDirectory'] : [])]),
  };
}

const pick = <Value>(entries: Readonly<Record<string, Value>> | undefined, names: readonly string[]) =>
  Object.fromEntries(Object.entries(entries ?? {}).filter(([name]) => names.includes(name)));
