/** A reference-counted value, such as a table of rates, that is in memory once, however many cached plans have it. */
export interface Part<Value = unknown> {
  readonly key: string;
  readonly value: Value;
  readonly bytes: number;
  users: number;
}

const overheadBytes = 128;
/** A longer key is replaced by its hash. */
const maxKeyLength = 200;

/**
 * Keeps one copy of equal values, to save memory. Equal values are common: the cost-sharing versions of a plan have the
 * same rates, and most benefits have the same terms as thousands of others.
 */
export class SharedParts {
  readonly #parts = new Map<string, Part>();
  bytes = 0;

  /**
   * Returns the shared part for a value, and increments its reference count.
   *
   * @param text the lookup key, which must be equal only for equal values
   * @param measure estimates the memory of a new part's value
   */
  use<Value>(text: string, value: Value, measure: (value: Value) => number): Part<Value> {
    const key = text.length <= maxKeyLength ? text : Bun.SHA256.hash(text, 'base64');
    let part = this.#parts.get(key);
    if (part === undefined) {
      part = { key, value, bytes: overheadBytes + key.length + measure(value), users: 0 };
      this.#parts.set(key, part);
      this.bytes += part.bytes;
    }
    part.users += 1;
    // The cast is safe, because equal keys mean equal values, which have the same type.
    return part as Part<Value>;
  }

  release(part: Part): void {
    part.users -= 1;
    if (part.users > 0) return;
    this.#parts.delete(part.key);
    this.bytes -= part.bytes;
  }
}
