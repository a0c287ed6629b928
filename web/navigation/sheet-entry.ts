/**
 * Lets Back close a sheet, and keep what was entered in it. An open sheet has an entry of its own in the history, which
 * takes all changes that are made meanwhile. If the sheet closes without any, that entry is spare. A page cannot remove it,
 * so the next step replaces it, and Back passes over it.
 */
import { readEntry } from './entry.ts';
import { makeKey } from './private-parts.ts';

let status: 'none' | 'open' | 'changed' | 'spare' = 'none';
/** A function that closes it, for each open sheet. */
const sheets = new Set<() => void>();

/** Call this when a sheet opens, and the returned function when it has closed. */
export function enterSheet(close: () => void): () => void {
  if (status === 'none') {
    // Both entries have the same draft, so that it outlasts Back.
    const entry = { draft: makeKey(), ...readEntry() };
    history.replaceState({ ...entry, isBelowSheet: true }, '');
    history.pushState({ ...entry, isBelowSheet: false }, '');
  }
  if (status !== 'changed') status = 'open';
  sheets.add(close);
  return () => {
    if (sheets.delete(close) && sheets.size === 0) status = status === 'open' ? 'spare' : 'none';
  };
}

/** Returns whether a sheet has added the entry that the next step needs. */
export function takeSheetEntry(): boolean {
  if (status === 'none') return false;
  status = status === 'spare' ? 'none' : 'changed';
  return true;
}

/**
 * Closes all sheets after a move in the history. Returns what a step back from a sheet's entry means: `stay` at the page as
 * it is now, or `go-on` to the entry before. Returns undefined for any other move.
 */
export function leaveSheets(): 'stay' | 'go-on' | undefined {
  const before = status;
  // A field that loses the focus makes its last change now.
  for (const close of sheets) close();
  sheets.clear();
  status = 'none';
  if (before === 'none' || !readEntry().isBelowSheet) return undefined;
  return before === 'spare' ? 'go-on' : 'stay';
}
