import { expect, test } from 'bun:test';
import { Writes } from './writes.ts';

test.each([
  ['belongs to another plan', { owner: 'silver' }, true],
  ['is invalid', {}, false],
])('a sync whose object %s says that IDs cannot move only if that is the cause', async (_, cause, says) => {
  const writes = new Writes();
  writes.add({ kind: 'new', objectId: 'gold', revision: 0, plan: { objectId: 'gold' } });
  const errors = [{ pointer: '/writes/0/plan/benefits/0/objectId', detail: 'is refused', ...cause }];
  const [reason] = await writes.tryOut(async () => Response.json({ errors }, { status: 409 }));
  expect(reason.includes('A sync cannot move an ID')).toBe(says);
});
