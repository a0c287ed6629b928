/** No schema knows the names and types in a map. So the caller's own plans are asked whether a search fits them. */
import type { Query, Search } from '../../es/client.ts';
import { entriesPath, hasName, type Scale, toEntryField } from '../../es/entries.ts';
import { countEach, type PageBounds } from '../../es/pages.ts';
import { toPath } from '../../es/paths.ts';
import type { Fault } from '../../routes/generated/validators.js';
import type { Compilation, EntryUse } from './compilation.ts';
import { inNested } from './compiled-leaves.ts';
import { toIndexed } from './fields.ts';

const scaleNames: Record<Scale, string> = {
  number: 'a number',
  date: 'a date',
  magnitude: 'a number or a date',
};

/** Reports the names that none of the caller's objects has, and the values that a search skips. Throws like `countEach`. */
export async function adviseOnEntries(
  search: Search,
  compilation: Compilation,
  bounds: Omit<PageBounds, 'limit'>,
): Promise<Fault[]> {
  if (compilation.entries.length === 0) return [];
  const alike = Map.groupBy(
    compilation.entries,
    ({ relation, entry, scale }) => `${relation} ${entry} ${scale}`,
  );
  const uses = [...alike.values()].flatMap((group) => group.slice(0, 1));
  const clauses = uses.flatMap((use) =>
    [hasEntry(use), hasUnusable(use)].map((clause) => ({
      bool: { filter: [{ term: { relation: use.relation } }, clause] },
    })),
  );
  const owners = { terms: { relation: [...new Set(uses.map(({ relation }) => relation))] } };
  const counts = await countEach(search, compilation.scope(owners), clauses, bounds);
  return uses.flatMap(({ at: pointer, relation, entry, scale }, index) => {
    const [having, skipped] = counts.slice(2 * index);
    const objects = toPath(relation) || 'plans';
    if (having === 0)
      return [{ pointer, detail: `names ${entry}, which none of your ${objects} has; check its spelling` }];
    if (skipped === 0 || scale === undefined) return [];
    const detail = `skips a value of ${entry} that is not ${scaleNames[scale]}, in ${skipped} of your ${objects}; a terms aggregation lists the values`;
    return [{ pointer, detail }];
  });
}

/** An attribute is looked up in its own field, which an index of an earlier version has, too. */
function hasEntry({ entry }: EntryUse): Query {
  const { field, prefix } = toIndexed(entry);
  return prefix === '' ? inNested(entriesPath, hasName(entry), 'none') : { prefix: { [field]: prefix } };
}

function hasUnusable({ entry, scale }: EntryUse): Query {
  if (scale === undefined) return { match_none: {} };
  const filter = [hasName(entry), { term: { [toEntryField('lacks')]: scale } }];
  return inNested(entriesPath, { bool: { filter } }, 'none');
}
