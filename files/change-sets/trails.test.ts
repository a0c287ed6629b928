import { expect, test } from 'bun:test';
import type { Written } from './history.ts';
import { readTrails } from './trails.ts';

const write = (revision: number, base: number, changeSet: string): Written => ({
  objectId: 'gold',
  _org: 'a',
  actor: 'ann',
  at: '2027-01-01T00:00:00Z',
  operation: 'patch',
  revision,
  base,
  statedByClient: { changeSet },
});
const [change, undo] = [write(2, 1, 'wrong'), write(3, 2, 'undo-12345678.wrong')];

test.each<[string, Written[], Written[]]>([
  ['stands below an edit', [write(4, 3, 'later')], [undo]],
  ['was lost in a restore', [], []],
  ['was lost before an edit', [write(4, 2, 'later')], []],
  ['was lost and recovered', [{ ...undo, revision: 4, copyOf: 3 }], [undo]],
])('the links between revisions show that an undo %s', async (_, later, undos) => {
  const send = async (_: string, path: string) =>
    path.startsWith('/v1/plans/')
      ? Response.json({}, { headers: { etag: `"${(later[0] ?? change).revision}"` } })
      : Response.json({ items: [...later, undo, change] });
  expect((await readTrails(send, [change]))[0]?.undos).toEqual(undos);
});

test('an undo stays in effect if its change was lost while the clock was ahead, and then recovered', async () => {
  const ahead = write(900, 1, 'wrong');
  const [copy, undone, edit] = [{ ...ahead, revision: 2, copyOf: 900 }, undo, write(4, 3, 'later')];
  const send = async (_: string, path: string) =>
    path.startsWith('/v1/plans/')
      ? Response.json({}, { headers: { etag: '"4"' } })
      : Response.json({ items: [ahead, edit, undone, copy] });
  expect(await readTrails(send, [ahead])).toMatchObject([{ writes: [ahead], undos: [undone], edit }]);
});
