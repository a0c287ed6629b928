import type { Engines } from '../../engines.ts';
import { listAliased, listForeign, listIndices } from '../../es/indices.ts';
import { readStoreId } from '../../store/identity.ts';

/** These attempts take long enough for a rebuild or a repair to finish moving the alias. */
const attempts = 4;
const pauseMs = 1_000;

/**
 * Checks that the alias points only to the live index, and that every index belongs to the same store as Redis. Returns
 * a sentence for each violation, unless all disappear within a few seconds.
 */
export async function findMisplacedIndices({ store, search }: Engines, live: string): Promise<string[]> {
  let found: string[] = [];
  for (let attempt = 0; attempt < attempts; attempt++) {
    if (attempt > 0) await Bun.sleep(pauseMs);
    // Read Redis last. A new store's id is written there first, so a new index cannot seem to be another store's.
    const indices = await listIndices(search);
    const id = await readStoreId(store);
    found = listForeign(indices, id).map(
      ([index, owner]) => `${index} belongs to the store ${owner}, and Redis has ${id ?? 'no store'}.`,
    );
    const aliased = listAliased(indices);
    const expected = indices.get(live)?.uuid === undefined ? [] : [live];
    if (!Bun.deepEquals(aliased, expected))
      found.push(
        `The alias ${search.names.plans} points to ${aliased.join(', ') || 'no index'}, not to ${live}.`,
      );
    if (found.length === 0) return [];
  }
  return found;
}
