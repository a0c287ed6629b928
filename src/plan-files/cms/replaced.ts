import type { Plan } from '../../plan/types.ts';
import type { CmsFiles } from './choose-files.ts';
import { attributeNames, documentNames } from './plan.ts';

/** Returns the part of a stored plan that these files replace, apart from its rates. */
export function findReplaced(stored: Plan, { benefits, networks }: CmsFiles): Plan {
  const { premiums: _, ...plan } = stored;
  return {
    ...plan,
    linkedPlanServices: [],
    benefits: benefits === undefined ? [] : (stored.benefits ?? []),
    attributes: pick(stored.attributes, attributeNames),
    documents: pick(stored.documents, [...documentNames, ...(networks ? ['providerDirectory'] : [])]),
  };
}

const pick = (entries: object | undefined, names: readonly string[]): Record<string, string> =>
  Object.fromEntries(Object.entries(entries ?? {}).filter(([name]) => names.includes(name)));
