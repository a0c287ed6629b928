import { isPathInPlans } from '../../es/plan-schema.ts';
import type { Json } from '../../lib/json/value.ts';
import { readSelection, type Selection } from './selection.ts';
import type { Translation } from './translation.ts';

/** Like `readSelection`, but also warns about the paths that no plan can have. */
export function translateSource(
  translation: Translation,
  given: Json | undefined,
  at: string,
): Selection | undefined {
  const selection = readSelection(given, at, translation.fault.bind(translation));
  const paths = [...(selection?.includes?.all ?? []), ...(selection?.excludes?.all ?? [])];
  const unknown = paths.filter((path) => !isPathInPlans(path.replace(/\*.*/s, '*')));
  if (unknown.length > 0)
    translation.warnings.push(
      `${at} names ${unknown.join(', ')}, which no plan can have; write the whole path in the plan's JSON, such as planCostShares.deductible or custom.region`,
    );
  return selection;
}
