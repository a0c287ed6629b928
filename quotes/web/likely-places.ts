import type { components } from '../../src/routes/generated/types.ts';

type Place = components['schemas']['Place'];

/** Returns those of the counties found for a text that it most likely means. */
export function keepLikely(found: {
  readonly items: readonly Place[];
  readonly mayLackYears?: boolean;
}): readonly Place[] {
  const { items } = found;
  // Five digits may also be the code of a county, which shoppers do not know.
  const byZipCode = items.filter(({ zipCode }) => zipCode !== undefined);
  if (byZipCode.length > 0) return byZipCode;
  // During an outage, a county without years may have plans.
  if (found.mayLackYears) return items;
  const withPlans = items.filter(({ planYears }) => planYears.length > 0);
  return withPlans.length > 0 ? withPlans : items;
}
