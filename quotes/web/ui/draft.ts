/**
 * Keeps what has been typed into a form, for Back and a reload. A draft belongs to its entry of the history. That has only a
 * key for it, as for the other private parts, and starting over erases it with them.
 */
import { useLayoutEffect, useState } from 'preact/hooks';
import { readEntry } from '../../../web/navigation/entry.ts';
import { findPart, keepPart, makeKey } from '../../../web/navigation/private-parts.ts';

function readDraft<Value>(basis: string): Value | undefined {
  const kept = JSON.parse(findPart(readEntry().draft ?? '') ?? 'null');
  return kept?.basis === basis ? kept.value : undefined;
}

function keepDraft(basis: string, value: unknown): void {
  const entry = readEntry();
  const draft = keepPart(JSON.stringify({ basis, value }), entry.draft ?? makeKey());
  // Safari limits how often a page may write to its history.
  if (draft !== entry.draft) history.replaceState({ ...entry, draft }, '');
}

export function forgetDraft(): void {
  const { draft } = readEntry();
  if (draft !== undefined && findPart(draft) !== undefined) keepPart('null', draft);
}

/**
 * Returns what has been typed, or undefined if nothing, and a function that changes it.
 *
 * @param basis what the form was filled in from. A draft of anything else is ignored
 * @param page changes with each new entry of the history, which then gets the draft, too
 */
export function useDraft<Value>(basis: string, page: unknown) {
  const state = useState(() => readDraft<Value>(basis));
  const [value] = state;
  useLayoutEffect(() => {
    if (value !== undefined) keepDraft(basis, value);
  }, [value, page]);
  return state;
}
