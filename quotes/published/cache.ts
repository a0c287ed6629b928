/**
 * What a reader keeps of one edition. Values that refer to each other, such as a state's counties and the plans they
 * share, are in one group and are evicted together, so that an eviction really frees their memory.
 */
import { canShareDownloads } from './runtime.ts';

interface Group {
  readonly values: Map<string, Promise<unknown>>;
  bytes: number;
}

/** Makes a value, and reports the memory that it takes to `count`. */
type Load<Value> = (count: (bytes: number) => void) => Promise<Value>;

/** Returns the value of a key, which determines its type. A failure is not kept. */
export type Once = <Value>(group: string, key: string, load: Load<Value>) => Promise<Value>;

export class Cache {
  /** The least recently used comes first. */
  readonly #groups = new Map<string, Group>();

  /** Returns the access for one answer, which keeps the groups that it has used even if they leave the cache. */
  borrow(): Once {
    const borrowed = new Map<string, { readonly group: Group; readonly loading: Group['values'] }>();
    return <Value>(name: string, key: string, load: Load<Value>) => {
      let held = borrowed.get(name);
      if (held === undefined) {
        const group = this.#use(name);
        held = { group, loading: canShareDownloads ? group.values : new Map() };
        borrowed.set(name, held);
      }
      const { group, loading } = held;
      const known = loading.get(key) ?? group.values.get(key);
      if (known !== undefined) return known as Promise<Value>;
      const value = load((bytes) => {
        group.bytes += bytes;
      });
      loading.set(key, value);
      value.then(
        () => group.values.set(key, value),
        () => loading.delete(key),
      );
      return value;
    };
  }

  /** Keeps the most recently used groups that fit. */
  trim(maxBytes: number): void {
    let total = 0;
    for (const [name, { bytes }] of this.#groups) {
      // One that can never fit must not push out the others.
      if (bytes > maxBytes) this.#groups.delete(name);
      else total += bytes;
    }
    for (const [name, { bytes }] of this.#groups) {
      if (total <= maxBytes) return;
      this.#groups.delete(name);
      total -= bytes;
    }
  }

  #use(name: string): Group {
    const group = this.#groups.get(name) ?? { values: new Map(), bytes: 0 };
    this.#groups.delete(name);
    this.#groups.set(name, group);
    return group;
  }
}
