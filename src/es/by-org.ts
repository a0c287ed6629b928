/**
 * Two organizations can have the same ID, and a page may end between their plans. So a search of several organizations
 * sorts by `_org` after the ID.
 */
export const byOrg = { _org: 'asc' } as const;

/** Sorts after every ID and every organization. In `search_after`, it skips all ties. */
export const afterAllNames = '\u{10FFFF}';

/** Fits a position to a sort that may have one criterion more or less, namely `byOrg`. */
export const fitToSort = <Value>(after: readonly Value[], criteria: number): (Value | string)[] =>
  [...after, afterAllNames].slice(0, criteria);
