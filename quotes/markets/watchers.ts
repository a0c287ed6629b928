import type { Change } from './change.ts';
import type { Entry } from './entry.ts';

/** The estimated memory for one cache entry watching one plan. */
const bytesPerWatch = 32;

/**
 * Indexes cache entries by the places and plans that they watch. A plan's change then visits only the entries that it
 * affects, however large the cache is.
 */
export class Watchers {
  readonly #byPlace = new EntrySets();
  readonly #byPlan = new EntrySets();

  get bytes(): number {
    return bytesPerWatch * this.#byPlan.size;
  }

  add(entry: Entry): void {
    for (const place of entry.places) this.#byPlace.add(place, entry);
    for (const id of entry.plans?.keys() ?? []) this.#byPlan.add(id, entry);
  }

  delete(entry: Entry): void {
    for (const place of entry.places) this.#byPlace.delete(place, entry);
    for (const id of entry.plans?.keys() ?? []) this.#byPlan.delete(id, entry);
  }

  listAt(place: string): Entry[] {
    return [...this.#byPlace.get(place)];
  }

  /**
   * Applies a change to the entries that have the plan or may gain it. Returns by how many bytes they have grown.
   *
   * @param formerPlaces the counties in which the cached version of the plan was sold before the change
   */
  apply(change: Change, formerPlaces: Iterable<string>): number {
    const affected = new Set(this.#byPlan.get(change.id));
    for (const places of [change.places, formerPlaces])
      for (const place of places) for (const entry of this.#byPlace.get(place)) affected.add(entry);
    let grownBytes = 0;
    for (const entry of affected) {
      const before = entry.bytes;
      entry.apply(change);
      grownBytes += entry.bytes - before;
      if (entry.plans?.has(change.id)) this.#byPlan.add(change.id, entry);
      else this.#byPlan.delete(change.id, entry);
    }
    return grownBytes;
  }
}

class EntrySets {
  readonly #sets = new Map<string, Set<Entry>>();
  /** The total size of all sets. */
  size = 0;

  get(key: string): Iterable<Entry> {
    return this.#sets.get(key) ?? [];
  }

  add(key: string, entry: Entry): void {
    const entries = this.#sets.get(key) ?? new Set();
    if (!entries.has(entry)) this.size += 1;
    this.#sets.set(key, entries.add(entry));
  }

  delete(key: string, entry: Entry): void {
    const entries = this.#sets.get(key);
    if (entries?.delete(entry)) this.size -= 1;
    if (entries?.size === 0) this.#sets.delete(key);
  }
}
