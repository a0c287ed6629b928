/** The corrections that this browser remembers. */
import { addSaved, parseSaved, type SavedCorrections } from '../../../files/columns/corrections.ts';

export function readSaved(storageKey: string): SavedCorrections[] {
  try {
    return parseSaved(localStorage.getItem(storageKey) ?? '[]') ?? [];
  } catch {
    // The browser denies access to its storage, so nothing was saved.
    return [];
  }
}

/** Replaces what was saved for the same headers. Throws if the browser denies it. */
export const writeSaved = (storageKey: string, entries: readonly SavedCorrections[]): void =>
  localStorage.setItem(storageKey, JSON.stringify(entries.reduce(addSaved, readSaved(storageKey))));
