import { LRUCache } from 'lru-cache';

const maxOwners = 500;
/** The maximum total length of one owner's cache keys, which is enough for about 100 conditions. */
const maxKeyCharacters = 40_000;
/** Counts expire, because the repair of a damaged index can change them without any write to a plan. */
const maxAgeMs = 10_000;

/**
 * Caches the document counts of `countOrRecall`. Each owner (usually an organization: see `chargedTo`) has a separate
 * cache, so that its searches evict only its own counts.
 */
export class CountCache {
  readonly #byOwner = new LRUCache<string, LRUCache<string, number>>({
    max: maxOwners,
    memoMethod: () =>
      new LRUCache({ ttl: maxAgeMs, maxSize: maxKeyCharacters, sizeCalculation: (_, key) => key.length }),
  });

  of(owner = ''): LRUCache<string, number> {
    return this.#byOwner.memo(owner);
  }
}
