/**
 * The IDs of new children that a writer has left without one. They depend only on the plan, so that the server, the
 * command, and the web app all make the same ones.
 */

/** The contract's limit on an `objectId`, in code points. */
const maxIdLength = 128;

/** Makes IDs that one plan does not have yet. */
export class NewIds {
  readonly #taken: Set<string>;
  /** How many IDs were tried for each `PARENT:LABEL`, so that many equal labels do not take quadratic time. */
  readonly #tries = new Map<string, number>();

  /** @param taken the IDs that the plan has */
  constructor(taken: Iterable<string>) {
    this.#taken = new Set(taken);
  }

  /** Returns `PARENT:LABEL`, such as `gold:eye-exam`. If the plan has that, `:2` or a higher number is appended. */
  make(parentId: string, label: string): string {
    const plain = `${parentId}:${toSlug(label)}`;
    for (let number = (this.#tries.get(plain) ?? 0) + 1; ; number++) {
      const id = shorten(number === 1 ? plain : `${plain}:${number}`);
      if (this.#taken.has(id)) continue;
      this.#tries.set(plain, number);
      this.#taken.add(id);
      return id;
    }
  }
}

/** Returns a benefit's code as it is, and any other text as lowercase words with hyphens between them. */
function toSlug(label: string): string {
  if (/^[a-z\d][a-z\d-]*$/.test(label)) return label;
  const words = label.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu);
  return words === null ? 'item' : words.join('-');
}

/** If an ID is too long, replaces its end by a hash of the whole. */
function shorten(id: string): string {
  // A text has no more code points than code units, so most IDs need not be split.
  if (id.length <= maxIdLength) return id;
  const characters = [...id];
  if (characters.length <= maxIdLength) return id;
  const ending = `~${hash(characters)}${hash(characters.toReversed())}`;
  return characters.slice(0, maxIdLength - ending.length).join('') + ending;
}

/**
 * Returns eight hexadecimal digits, by FNV-1a over code points. Browsers have no synchronous cryptographic hash, and
 * none is needed: a collision within a plan gets a number, and one with another plan gets 409.
 */
function hash(characters: readonly string[]): string {
  let state = 0x811c9dc5;
  for (const character of characters) state = Math.imul(state ^ (character.codePointAt(0) ?? 0), 0x01000193);
  return (state >>> 0).toString(16).padStart(8, '0');
}
