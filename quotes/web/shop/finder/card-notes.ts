/** Keeps a list of plans from repeating a note on every card. */

import type { Note, Quote, QuoteItem } from '../../../../src/plan/types.ts';
import { t } from '../../../../web/language.ts';
import { isDrugNote } from '../../../rules/drugs/notes.ts';
import { isMinor } from '../../../rules/expected/notes.ts';
import { say } from '../../messages/language.ts';

const listOwnNotes = ({ notes = [] }: QuoteItem): Note[] =>
  notes.filter((note) => !isDrugNote(note) && !isMinor(note));

/** Returns the notes that every plan on the page has, if there are several plans. */
function listSharedNotes({ items, picks = [], renewal }: Quote): Note[] {
  const above = [...picks, ...(renewal ? [renewal, ...renewal.alternatives] : [])];
  const all = [...items, ...above.flatMap(({ item }) => item ?? [])];
  const [first] = all;
  if (first === undefined || all.every(({ objectId }) => objectId === first.objectId)) return [];
  return listOwnNotes(first).filter(({ text }) =>
    all.every(({ notes }) => notes?.some((each) => each.text === text)),
  );
}

export const describeSharedNotes = (quote: Quote): string[] =>
  listSharedNotes(quote).map((note) => t('For each plan: {note}', { note: say.planNote(note) }));

/** Returns what sets the amounts of one plan apart from those of the others. */
export function listCardNotes(item: QuoteItem, quote: Quote): string[] {
  const shared = listSharedNotes(quote);
  return listOwnNotes(item)
    .filter(({ text }) => shared.every((each) => each.text !== text))
    .map(shorten);
}

/** A plan's page has the whole sentence. */
function shorten(note: Note): string {
  if (note.code === 'rough-estimate') return t('Rough estimate, probably too high');
  if (note.code === 'missing-variant') return t('Shown without your extra savings');
  if (note.code === 'no-expected-cost') return t('No expected cost');
  if (note.code === 'unknown-ehb-share')
    return note.values?.['credit'] ? t('The credit may be slightly less') : t('No credit is applied');
  return say.planNote(note);
}
