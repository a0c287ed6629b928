import { expect, test } from 'bun:test';
import { Chain } from './chain.ts';
import { describeUnchecked, UncheckedSpans } from './unchecked.ts';

/** `history` has each commit's revision and its `previous`, such as `20<10`. */
function list(history: string, head: number, { born = 0, ...times } = {}) {
  const chain = new Chain({ head, born, highest: 1_000 });
  const spans = new UncheckedSpans({ now: 100, started: undefined, gap: 0, ...times });
  for (const text of history.split(' ').toReversed()) {
    const [revision, previous] = text.split('<').map(Number);
    spans.add({ revision, previous, isOnChain: chain.add({ revision, previous }) });
  }
  return spans.list().map(({ cause, from, until }) => `${cause} ${from}-${until}`);
}

test.each([
  ['nothing has happened', '10<0 20<10', 20, {}, []],
  ['nobody has written since a loss', '10<0 20<10 30<20', 10, {}, ['rollback 30-100']],
  ['somebody has written since a loss', '10<0 20<10 30<20 50<10', 50, {}, ['rollback 30-50']],
  ['the history lacks a lost write between two others', '10<0 20<10 40<30 50<10', 50, {}, ['rollback 20-50']],
  ['the history lacks the first lost write', '10<0 30<20 50<10', 50, {}, ['rollback 10-50']],
  ['there were two losses', '10<0 20<10 30<10 40<30 50<30', 50, {}, ['rollback 20-30', 'rollback 40-50']],
  ['Redis lost everything', '10<0 20<10 50<0', 50, { born: 50 }, ['rollback 20-50']],
  ['the history also lacks the first write', '20<10 50<0', 50, { born: 50 }, ['rollback 0-50']],
  ['the clock was ahead', '10<0 200<10', 10, {}, ['rollback 10-100']],
  ['Redis was restarted', '10<0 20<10 50<20', 50, { started: 40 }, ['restart 20-1000040']],
  ['Redis was started before the first write', '10<0', 10, { started: 5 }, []],
  ['the restart is that of a known loss', '10<0 20<10 50<10', 50, { started: 40 }, ['rollback 20-50']],
  [
    'a restart followed a loss',
    '10<0 20<10 30<10',
    30,
    { started: 40 },
    ['rollback 20-30', 'restart 30-1000040'],
  ],
  ['the history has a gap', '30<20', 30, { gap: 25 }, ['gap 0-25']],
])('finds the times that cannot be checked if %s', (_, history, head, times, expected) => {
  expect(list(history, head, times)).toEqual(expected);
});

test('rounds a span outward, and names the limit of the check even without a span', () => {
  const lines = describeUnchecked([
    { from: 0, until: 1_000, cause: 'gap' },
    { from: 1_999, until: 2_001, cause: 'rollback' },
  ]);
  expect(lines[1]).toStartWith('  Before 1970-01-01T00:00:00.001Z: The history may lack');
  expect(lines[2]).toStartWith('  From 1970-01-01T00:00:00.001Z to 1970-01-01T00:00:00.003Z: Redis lost');
  expect(describeUnchecked([])[0]).toContain('cannot be found');
});
