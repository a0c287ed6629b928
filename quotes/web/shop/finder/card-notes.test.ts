import { expect, test } from 'bun:test';
import { noteEstimate } from '../../../rules/expected/notes.ts';
import { tableServices } from '../../../rules/expected/services.ts';
import { describeSharedNotes, listCardNotes } from './card-notes.ts';

const notes = noteEstimate(tableServices);
const [first, second, plain] = [{ objectId: 'a', notes }, { objectId: 'b', notes }, { objectId: 'c' }];

function read(...items) {
  const quote = { items };
  return [describeSharedNotes(quote), ...items.map((item) => listCardNotes(item, quote))];
}

test('a note that every plan has is said once, above the plans', () => {
  expect(read(first, second)).toEqual([[`For each plan: ${notes[0].text}`], [], []]);
});

test('a note that only some plans have takes a few words on their cards', () => {
  expect(read(first, plain)).toEqual([[], ['Rough estimate, probably too high'], []]);
});
