import { expect, test } from 'bun:test';
import fc from 'fast-check';
import { authorize } from '../support/planbase.ts';
import { largePlan, unique } from '../support/plans.ts';
import { openOrg, patch, put, remove, undo } from '../support/transactions.ts';

const { org, send, get, transact, newPlan } = await openOrg();
const neighbor = await openOrg();
const read = ({ objectId }) => get(`/v1/plans/${objectId}`);
const outcomes = ({ items }) => items.map(({ outcome }) => outcome);
const pointers = ({ status, errors }) => [status, ...errors.map(({ pointer }) => pointer)];

/** Returns each new plan with its item. */
async function create(count: number) {
  const plans = Array.from({ length: count }, () => newPlan());
  const { items } = await transact(plans.map((plan) => put(plan)));
  return plans.map((plan, at) => ({ plan, ...items[at] }));
}
const edit = ({ plan, revision }, more = { planType: 'edited' }) => put({ ...plan, ...more }, revision);

test('creates, replaces, and deletes together, after a dry run that stores nothing', async () => {
  const [changed, deleted, same] = await create(3);
  const added = newPlan();
  const writes = [put(added), edit(changed), remove(deleted), edit(same, {})];
  const expected = ['created', 'replaced', 'deleted', 'unchanged'];
  const headers = { 'idempotency-key': unique() };
  expect(outcomes(await transact(writes, { query: '?isDryRun=true', headers }))).toEqual(expected);
  expect([(await read(added)).status, (await read(deleted)).status]).toEqual([404, 200]);

  const answer = await transact(writes, { headers: { ...headers, prefer: 'wait=30' } });
  expect(outcomes(answer)).toEqual(expected);
  expect(answer.headers.get('indexing-state')).toBe('searchable');
  expect(answer.headers.get('change-token')).toBe(`${answer.items[2].revision}`);
  expect((await read(changed)).headers.get('etag')).toBe(`"${answer.items[1].revision}"`);
  expect([(await read(added)).status, (await read(deleted)).status]).toEqual([200, 404]);
});

test("a dry run's token still covers the write whose token was sent", async () => {
  const [older, newer] = await create(2);
  const readToken = async (write, sent) => {
    const options = { query: '?isDryRun=true', headers: { 'change-token': `${sent}` } };
    return Number((await transact([write], options)).headers.get('change-token'));
  };
  expect(await readToken(put(newPlan()), newer.revision)).toBe(newer.revision);
  expect(await readToken(edit(older), newer.revision)).toBe(newer.revision);
  expect(await readToken(edit(newer), older.revision)).toBe(newer.revision);
  expect(await readToken(edit(older), 'no token')).toBe(older.revision);
});

test('a refusal is the first problem, and names every write that failed', async () => {
  const [fine, stale, existing] = await create(3);
  const answer = await transact([
    edit(fine),
    edit({ ...stale, revision: 1 }),
    put(existing.plan),
    undo({ objectId: 'none', revision: Number.MAX_SAFE_INTEGER }),
  ]);
  expect(pointers(answer)).toEqual([412, '/writes/1/revision', '/writes/2/revision', '/writes/3/revision']);
});

test('any refused transaction leaves plans, feed, and history as they were', async () => {
  const [target, ...others] = await create(5);
  const [foreign] = (await neighbor.transact([put(neighbor.newPlan())])).items;
  const { planCostShares } = newPlan();
  const faults = [
    [412, edit({ ...target, revision: target.revision - 1 })],
    [412, remove({ ...target, revision: 0 })],
    [409, put({ ...target.plan, planType: 'other' })],
    [409, remove(target), put(newPlan({ planCostShares: target.plan.planCostShares }))],
    [404, remove(foreign)],
    [404, undo(foreign)],
    [404, undo({ ...target, revision: 0 })],
    [403, put(neighbor.newPlan())],
    [422, put(newPlan({ planCostShares })), put(newPlan({ planCostShares }))],
    [422, edit(target), remove(target)],
    [422, { ...edit(target), plan: undefined }],
    [422, { ...edit(target), objectId: 'other' }],
    [422, { ...edit(target), action: 'delete' }],
    [422, put(newPlan({ state: 'ZZ' }))],
    [412, patch({ ...target, revision: target.revision - 1 }, { planYear: 'next' })],
    [404, patch(foreign, {})],
    [409, patch(target, { planCostShares: { ...planCostShares, objectId: others[3].objectId } })],
    [422, patch(target, { planCostShares }), put(newPlan({ planCostShares }))],
    [422, patch(target, { state: 'ZZ' })],
    [422, patch(target, undefined)],
    [422, { ...edit(target), patch: {} }],
    [413, ...[1, 2].map(() => put(largePlan({ objectId: unique(), services: 700, org })))],
  ];
  const since = others.at(-1).revision;
  const observe = async () => {
    const manifest = await get('/v1/manifest');
    const headers = { 'change-token': manifest.headers.get('change-token') };
    return [
      manifest.items,
      (await get(`/v1/changes?since=${since}`)).items,
      (await get('/v1/revisions', headers)).items,
    ];
  };
  const before = await observe();
  const actions = fc.array(
    fc.constantFrom(edit, remove, undo, () => put(newPlan())),
    { minLength: 1, maxLength: 4 },
  );
  for (const [seed, [status, ...faulty]] of faults.entries()) {
    const property = fc.asyncProperty(actions, fc.nat(4), async (chosen, at) => {
      const writes = chosen.map((action, index) => action(others[index])).toSpliced(at, 0, ...faulty);
      expect((await transact(writes)).status).toBe(status);
    });
    await fc.assert(property, { seed, numRuns: 3 });
  }
  expect(await observe()).toEqual(before);
});

test('a patch merges into its revision, and applies once', async () => {
  const [changed, same] = await create(2);
  const writes = [patch(changed, { planCostShares: { copay: 77 } }), patch(same, {})];
  const headers = { 'idempotency-key': unique() };
  const answer = await transact(writes, { headers });
  expect(outcomes(answer)).toEqual(['replaced', 'unchanged']);
  const planCostShares = { ...changed.plan.planCostShares, copay: 77 };
  expect(await read(changed)).toMatchObject({ ...changed.plan, planCostShares });
  expect((await transact(writes, { headers })).items).toEqual(answer.items);
  expect(pointers(await transact(writes))).toEqual([412, '/writes/0/revision']);
});

test('of simultaneous patches to one revision, one is stored', async () => {
  const [target] = await create(1);
  const answers = await Promise.all(
    ['A', 'B', 'C'].map((planName) => transact([patch(target, { planName })])),
  );
  expect(answers.map(({ status }) => status).sort()).toEqual([200, 412, 412]);
});

test('a refused patch names the fault in its result, and an action that works', async () => {
  const [target] = await create(1);
  expect(await transact([patch(target, { planName: null })])).toMatchObject({
    detail: expect.stringContaining('with the action `put`'),
    errors: [{ pointer: '/writes/0/patch', detail: expect.stringMatching(/^\/planName /) }],
  });
});

test("small patches count toward a transaction's size limit with the size of their plans", async () => {
  const plans = [1, 2].map(() => largePlan({ objectId: unique(), services: 700, org }));
  const created = await Promise.all(plans.map((plan) => transact([put(plan)])));
  expect((await transact(created.map(({ items }) => patch(items[0], { planName: 'New' })))).status).toBe(413);
});

test('an admin cannot write for two organizations at once', async () => {
  const headers = await authorize({ scope: 'plans:write plans:admin' });
  const [own] = await create(1);
  expect(pointers(await transact([remove(own), put(neighbor.newPlan())], { headers }))).toEqual([
    422,
    '/writes/1/objectId',
  ]);
});

test('a transaction that is sent again applies once, even if it could no longer be made', async () => {
  const [first] = await create(1);
  const [edited] = (await transact([edit(first)])).items;
  const headers = { 'idempotency-key': unique() };
  const [one, two] = await Promise.all([1, 2].map(() => transact([undo(edited)], { headers })));
  expect([two.changeSet, two.items]).toEqual([one.changeSet, one.items]);
  await transact([edit({ ...first, ...one.items[0] }, { planType: 'later' })]);

  const again = await transact([undo(edited)], { headers });
  expect([again.items, again.headers.get('idempotency-replayed')]).toEqual([one.items, 'true']);
  expect((await read(first)).planType).toBe('later');
  expect((await transact([remove(edited)], { headers })).type).toEndWith('idempotency-key-reused');
});

test('an undo reverses every kind of write, keeps later changes, and can be repeated', async () => {
  const [changed, deleted] = await create(2);
  const { items } = await transact([edit(changed), remove(deleted), put(newPlan())]);
  await send('PATCH', `/v1/plans/${changed.objectId}`, { planName: 'Later' }, { 'if-match': '*' });
  expect(outcomes(await transact(items.map(undo)))).toEqual(['replaced', 'created', 'deleted']);
  expect(await read(changed)).toMatchObject({ ...changed.plan, planName: 'Later' });
  expect(await read(deleted)).toMatchObject(deleted.plan);
  expect(outcomes(await transact(items.map(undo)))).toEqual(['unchanged', 'unchanged', 'unchanged']);
});

test("a colleague's edit stops the whole undo, whose values only a reader may see", async () => {
  const created = await create(2);
  const { items } = await transact(created.map((each) => edit(each)));
  await transact([edit({ ...created[1], ...items[1] }, { planType: 'theirs' })]);
  expect(await transact(items.map(undo))).toMatchObject({
    status: 409,
    errors: [
      {
        pointer: '/writes/1/revision',
        detail: '/planType was "edited" at this revision, and is "theirs" now',
      },
    ],
  });
  expect((await read(created[0])).planType).toBe('edited');
  expect(pointers(await transact([undo(created[0])]))).toEqual([409, '/writes/0/revision']);
  const headers = await authorize({ org, scope: 'plans:write' });
  expect((await transact(items.map(undo), { headers })).status).toBe(403);
  const amongOthers = [put(newPlan()), undo(items[1]), put(newPlan())];
  expect((await transact(amongOthers, { headers })).status).toBe(403);
});
