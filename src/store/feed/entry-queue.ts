import type { StreamEntry } from './stream.ts';

/** Limits of one read. */
export interface MaxRead {
  readonly changes: number;
  /** Maximum total size of the changes. The first change is returned even if it alone is larger. */
  readonly bytes: number;
}

/** Changes in order, with the oldest dropped first. */
export class EntryQueue {
  #entries: StreamEntry[] = [];
  /** Entries before this index have been dropped. */
  #first = 0;

  get isEmpty(): boolean {
    return this.#first === this.#entries.length;
  }

  get oldest(): StreamEntry | undefined {
    return this.#entries[this.#first];
  }

  get newest(): StreamEntry | undefined {
    return this.isEmpty ? undefined : this.#entries.at(-1);
  }

  /** @param entry must have a higher revision than all entries in the queue */
  add(entry: StreamEntry): void {
    this.#entries.push(entry);
  }

  dropOldest(): StreamEntry | undefined {
    const { oldest } = this;
    if (oldest === undefined) return undefined;
    this.#first += 1;
    // Compact the array only once more than half of it is dropped, so that dropping takes amortized constant time.
    if (this.#first * 2 > this.#entries.length) {
      this.#entries = this.#entries.slice(this.#first);
      this.#first = 0;
    }
    return oldest;
  }

  /** Returns whether an entry has this revision. */
  has(revision: number): boolean {
    return this.#entries[this.#indexAfter(revision) - 1]?.revision === revision;
  }

  /** Returns the next entries after a revision, and whether there are more. */
  after(
    revision: number,
    max: MaxRead,
  ): { readonly changes: readonly StreamEntry[]; readonly hasMore: boolean } {
    const begin = this.#indexAfter(revision);
    let end = begin;
    let bytes = 0;
    for (; end < this.#entries.length && end - begin < max.changes; end++) {
      bytes += this.#entries[end]?.bytes ?? 0;
      if (bytes > max.bytes && end > begin) break;
    }
    return { changes: this.#entries.slice(begin, end), hasMore: end < this.#entries.length };
  }

  /** Returns the index of the first entry after a revision. */
  #indexAfter(revision: number): number {
    let low = this.#first;
    let high = this.#entries.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#entries[middle]?.revision ?? 0) <= revision) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
