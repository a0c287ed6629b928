import type { Premium } from './types.ts';

const toName = ({ ratingArea, validFrom }: Premium): string =>
  `rating area ${ratingArea}${validFrom === undefined ? '' : ` from ${validFrom}`}`;

const rateLists = [
  ['prices', 'age '],
  ['tobaccoPrices', 'tobacco '],
  ['familyPrices', ''],
] as const;

/**
 * Puts the rows of a rate table over stored rates, by rating area and first day. What they do not mention stays, and
 * the rates among that are named in `missing`.
 *
 * @param removesMissing whether such rates are removed instead
 */
export function mergeRates(
  stored: readonly Premium[],
  stated: readonly Premium[],
  removesMissing: boolean,
): { readonly premiums: Premium[]; readonly missing: readonly string[] } {
  const rows = new Map(stated.map((row) => [toName(row), row]));
  const missing: string[] = [];
  const merged = stored.flatMap((former) => {
    const name = toName(former);
    const row = rows.get(name);
    rows.delete(name);
    if (row === undefined) {
      missing.push(name);
      return removesMissing ? [] : [former];
    }
    const premium = { ...former, ...row };
    for (const [list, prefix] of rateLists) {
      const lacking = Object.keys(former[list] ?? {}).filter((key) => !(key in (row[list] ?? {})));
      if (lacking.length === 0) continue;
      missing.push(`${name} (${lacking.map((key) => prefix + key).join(', ')})`);
      if (!removesMissing) premium[list] = { ...former[list], ...row[list] };
      else if (row[list] === undefined) delete premium[list];
    }
    return [premium];
  });
  return { premiums: [...merged, ...rows.values()], missing: removesMissing ? [] : missing };
}
