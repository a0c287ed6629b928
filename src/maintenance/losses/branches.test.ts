import { expect, test } from 'bun:test';
import { findBranches } from './branches.ts';
import { Chain } from './chain.ts';
import { toAcceptedReason } from './reasons.ts';

/** The store has only this plan, so a commit's `previous` is normally its base. */
const toWrite =
  (operation: string) =>
  (revision: number, base: number, more = {}) => ({ operation, revision, base, previous: base, ...more });
const [create, edit, remove, repair] = ['create', 'patch', 'delete', 'touch'].map(toWrite);
const unlinked = { base: undefined };

/** The plan begins with revision 1, and the last write is the stored one. */
function listLost(later) {
  const writes = [create(1, 0), ...later].sort((a, b) => b.revision - a.revision);
  const head = later.at(-1).revision;
  const chain = new Chain({ head, born: 0, highest: writes[0].revision });
  for (const write of writes) chain.add(write);
  return findBranches(writes, head, chain.wasSkipped).map(
    ({ last, isOvertaken }) => `${last.revision} ${isOvertaken ? 'overtaken' : 'safe'}`,
  );
}

test.each([
  ['edits follow each other', [edit(2, 1), edit(3, 2)]],
  ['the history has a gap', [edit(2, 1), edit(4, 3)]],
  ['a forgotten plan is created again', [remove(2, 1), create(3, 0, { previous: 2 })]],
  ['the deletion before a creation is in a gap', [create(3, 0, { previous: 2 })]],
  ['a copy stands for two edits', [edit(2, 1), edit(3, 2), edit(4, 1, { copyOf: 3 })]],
  ['a copy stands for edits with a gap between them', [edit(2, 1), edit(4, 3), edit(5, 1, { copyOf: 4 })]],
  ['a lost copy was made again', [edit(2, 1), edit(3, 1, { copyOf: 2 }), edit(4, 1, { copyOf: 2 })]],
  ['an edit without links was recovered', [edit(2, 1, unlinked), edit(3, 1, unlinked)]],
  ['only a repair is gone', [repair(2, 1), edit(3, 1)]],
  ['the loss is accepted', [edit(2, 1), repair(3, 1, { statedByClient: { reason: toAcceptedReason(2) } })]],
])('no write counts as lost if %s', (_, writes) => {
  expect(listLost(writes)).toEqual([]);
});

test.each([
  ['edits below repairs', [edit(2, 1), edit(3, 2), repair(4, 1), repair(5, 4)], ['3 safe']],
  ['an edit below another edit', [edit(2, 1), edit(3, 1), repair(4, 3)], ['2 overtaken']],
  ['an edit whose clock was ahead', [edit(900, 1), edit(3, 1)], ['900 overtaken']],
  ['an edit whose skipping commit is erased', [edit(2, 1), edit(4, 1, { previous: 3 })], ['2 overtaken']],
  ['an edit after a recovered one', [edit(2, 1), edit(4, 3), edit(3, 1, { copyOf: 2 })], ['4 safe']],
  ['the edits of two losses', [edit(2, 1), edit(3, 1), repair(4, 1)], ['3 safe', '2 overtaken']],
  ['a repair whose original is erased', [repair(3, 2), repair(4, 1)], ['3 safe']],
  [
    'a creation below another one',
    [remove(2, 1), create(3, 0, { previous: 2 }), create(4, 0, { previous: 2 })],
    ['3 overtaken'],
  ],
  [
    'a creation whose clock was ahead',
    [remove(2, 1), create(900, 0, { previous: 2 }), create(4, 0, { previous: 2 })],
    ['900 overtaken'],
  ],
])('the links between revisions prove the loss of %s', (_, writes, lost) => {
  expect(listLost(writes)).toEqual(lost);
});
