import { expect, test } from 'bun:test';
import { uncheckedDeletions } from './deleted-plan.ts';
import { Revisions } from './revisions.ts';
import { MemoryStore } from './store.fixture.ts';

const sheet = { 'plans.csv': 'plan,planYear,planType,deductible\nA,2027,PPO,900\nB,2027,PPO,900\n' };

test.each([
  [{ reason: 'Imported by mistake' }, 'kept'],
  [{ reason: 'Synced too early' }, 'kept'],
  [{ reason: 'Synced catalog', marks: ['imported'] }, 'new'],
])('after a deletion with %j that leaves the record, the plan is %s', async (how, kind) => {
  const store = new MemoryStore();
  await store.import(sheet, { source: 'catalog' });
  store.write('a:A:2027', undefined, { actor: 'bob', ...how });
  expect((await store.import(sheet, { source: 'catalog' })).kinds).toEqual([kind, 'unchanged']);
});

test('without a record, a reason that looks like the name of an import does not bring the plan back', async () => {
  const store = Object.assign(new MemoryStore(), { writesRecords: false });
  await store.import(sheet, { source: 'catalog' });
  store.write('a:A:2027', undefined, { actor: 'bob', reason: 'Imported by mistake' });
  expect((await store.import(sheet, { source: 'catalog' })).kinds[0]).toBe('kept');
});

test.each([
  [true, 1],
  [false, 0],
])('if the history is down (%p), an import warns %d times', async (isHistoryDown, times) => {
  const { said } = await Object.assign(new MemoryStore(), { isHistoryDown }).import(sheet);
  expect(said.filter((text) => text === uncheckedDeletions)).toHaveLength(times);
});

test.each([
  [25, 22_000, 50],
  [22_000, 0, 1],
  [22_000, 1_000, 20],
])('%d new plans beside %d deletions take at most %d requests', async (plans, length, maxRequests) => {
  const deletions = Array.from({ length }, (_, at) => ({ objectId: `P${2 * (length - 1 - at)}` }));
  let requests = 0;
  const revisions = new Revisions(async (path) => {
    requests++;
    const query = new URLSearchParams(path.split('?')[1]);
    if (query.has('objectId'))
      return { items: deletions.filter((each) => each.objectId === query.get('objectId')) };
    const end = Number(query.get('cursor')) + 100;
    return { items: deletions.slice(end - 100, end), cursor: end < length ? `${end}` : undefined };
  });
  const ids = Array.from({ length: plans }, (_, at) => `P${at}`);
  const found = await Promise.all(ids.map((id) => revisions.findDeletion(id)));
  expect(found.map((each) => each?.objectId)).toEqual(
    ids.map((id, at) => (at % 2 === 0 && at < 2 * length ? id : undefined)),
  );
  expect(requests).toBeLessThanOrEqual(maxRequests);
});

test('while the history lags, new plans do not each search all the writes that it lacks', async () => {
  // The API looks through those writes page by page, even for the deletions of a single plan.
  const pages = 40;
  let requests = 0;
  const revisions = new Revisions(async (path) => {
    requests++;
    const next = Number(new URLSearchParams(path.split('?')[1]).get('cursor')) + 1;
    return { items: [], cursor: next < pages ? `${next}` : undefined };
  });
  for (let at = 0; at < 100; at++) expect(await revisions.findDeletion(`P${at}`)).toBeUndefined();
  expect(requests).toBeLessThanOrEqual(2 * pages);
});
