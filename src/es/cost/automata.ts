/**
 * Estimates the bytes of the automata to which Lucene compiles patterns: tables with a row for each state, and a column
 * for each range of bytes that the pattern tells apart. The factors are fitted to `ramBytesUsed` of Lucene 8.11.
 */

/** Counting can stop here, because Lucene gives up on a pattern before its automaton has this many states. */
const maxStates = 10_000;

const baseBytes = 3_000;

/** Estimates the automaton for a prefix, or for a whole value that is matched case-insensitively. */
export function measureLiteral(text: string, ignoresCase: boolean): number {
  return baseBytes + Buffer.byteLength(text) * measureRow(text, ignoresCase);
}

/** Estimates the automaton for a range of texts. The two bounds share the states of their common beginning. */
export function measureRange(lower: string, upper: string): number {
  let shared = 0;
  while (shared < upper.length && lower[shared] === upper[shared]) shared += 1;
  return measureLiteral(lower + upper.slice(shared), false);
}

export function measureWildcard(pattern: string, ignoresCase: boolean): number {
  const folded = ignoresCase ? pattern.replaceAll(/[A-Z]/g, (letter) => letter.toLowerCase()) : pattern;
  // With several `*`, the states count twice, because Lucene also tracks whether a text has just reached a later `*`.
  const states = countStates(folded) * (pattern.indexOf('*') < pattern.lastIndexOf('*') ? 2 : 1);
  // Reading a character as UTF-8 takes further states, and telling apart those beyond ASCII takes more.
  const rows = states * (12.5 + countWideBytes(pattern));
  return baseBytes + rows * measureRow(pattern, ignoresCase);
}

/**
 * Estimates the automaton for the `include` pattern of a search within a facet. As in a wildcard with two `*`, each
 * character takes about 25 rows.
 */
export const measureInclude = (pattern: string): number => 25 * measureLiteral(pattern, false);

export function measureFuzzy(text: string, edits: number): number {
  if (edits === 0) return 0;
  const rows = Buffer.byteLength(text) * (edits === 1 ? 20 : 120);
  return baseBytes + rows * measureRow(text, false);
}

function measureRow(text: string, ignoresCase: boolean): number {
  // A column begins at each byte value in the text, and at the next value. This runs for every range of texts, so it
  // uses a typed array, which is faster than a `Set`.
  const beginsColumn = new Uint8Array(257);
  for (const byte of Buffer.from(ignoresCase ? text.toLowerCase() + text.toUpperCase() : text)) {
    beginsColumn[byte] = 1;
    beginsColumn[byte + 1] = 1;
  }
  return 120 + 4 * beginsColumn.reduce((columns, begins) => columns + begins, 0);
}

const countWideBytes = (text: string): number =>
  Buffer.byteLength([...new Set(text.match(/\P{ASCII}/gu))].join(''));

/**
 * Counts the states of a wildcard's deterministic automaton. Each is the set of positions in the pattern that some text
 * can lead to, with one bit for each position. The pattern's length says little: after a `*`, each `?` can double them.
 */
function countStates(pattern: string): number {
  const positionsOf = new Map<string, bigint>();
  let [loops, any, position] = [0n, 0n, 1n];
  for (const [sign, escaped] of pattern.matchAll(/\\(.)|./gsu)) {
    if (sign === '*') {
      loops |= position;
      continue;
    }
    const character = escaped ?? sign;
    if (sign === '?') any |= position;
    else positionsOf.set(character, (positionsOf.get(character) ?? 0n) | position);
    position <<= 1n;
  }
  const states = new Set([1n]);
  for (const state of states) {
    if (states.size > maxStates) break;
    const afterAny = (state & loops) | ((state & any) << 1n);
    states.add(afterAny);
    for (const positions of positionsOf.values()) {
      const matching = state & positions;
      if (matching !== 0n) states.add(afterAny | (matching << 1n));
    }
  }
  return states.size;
}
