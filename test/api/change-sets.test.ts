import { expect, test } from 'bun:test';
import { Follower } from '../../docs/follower.ts';
import { authorize, call } from '../support/planbase.ts';
import { openOrg, put, remove } from '../support/transactions.ts';

const { org, authorized, send, get, transact, newPlan } = await openOrg();
const neighbor = await openOrg();
const [first, second, unlabeled] = [newPlan(), newPlan(), newPlan()];
const labeled = { 'change-set': 'spring', 'change-reason': 'Spring%20rates' };
const since = (await neighbor.transact([put(neighbor.newPlan())], { headers: labeled })).items[0].revision;
await send('POST', '/v1/plans', first, labeled);
const lines = { ...authorized, ...labeled, 'content-type': 'application/x-ndjson' };
await (await call('POST', '/v1/imports', { body: second, headers: lines })).text();
const colleague = await authorize({ org, subject: 'colleague' });
const path = `/v1/plans/${first.objectId}`;
const patched = await send('PATCH', path, { planType: 'HMO' }, { ...labeled, ...colleague, 'if-match': '*' });
await send('POST', '/v1/plans', unlabeled);
const deletion = await transact([
  remove({ ...first, revision: Number(patched.headers.get('change-token')) }),
]);
const list = (path, more = {}) =>
  get(path, { 'change-token': deletion.headers.get('change-token'), ...more });

test("lists the organization's change sets, newest first", async () => {
  const { items, isComplete } = await list('/v1/change-sets');
  expect(isComplete).toBe(true);
  expect(items).toMatchObject([
    { changeSet: deletion.changeSet, created: 0, changed: 0, deleted: 1 },
    { changeSet: 'spring', reason: 'Spring rates', _org: org, created: 2, changed: 1, deleted: 0 },
  ]);
  expect(items[1].actors).toEqual([items[0].actors[0], 'colleague']);
  expect((await list(`/v1/change-sets?from=${items[1].lastAt}`)).items).toEqual(items);
  expect((await list(`/v1/change-sets?to=${items[1].firstAt}`)).items).toEqual([]);
  expect((await list('/v1/change-sets?from=2999-01-01T00:00:00Z')).items).toEqual([]);

  for (const filter of ['actor=colleague', `objectId=${second.objectId}`])
    expect((await list(`/v1/change-sets?${filter}`)).items).toEqual([items[1]]);
  for (const filter of [`actor=colleague&objectId=${second.objectId}`, 'isUndo=true'])
    expect((await list(`/v1/change-sets?${filter}`)).items).toEqual([]);

  const admin = await authorize({ scope: 'plans:read plans:admin' });
  expect((await list(`/v1/change-sets?org=${org}`, admin)).items).toEqual(items);
  expect((await list(`/v1/change-sets?org=${neighbor.org}`)).status).toBe(403);
});

test.each([
  ['', [first, unlabeled, first, second, first]],
  ['changeSet=spring', [first, second, first]],
  ['isSingle=true', [unlabeled]],
  ['operation=delete', [first]],
  [`objectId=${second.objectId}&objectId=${unlabeled.objectId}`, [unlabeled, second]],
  ['to=0001-01-01T00:00:00.5Z', []],
])('pages the revisions of all plans by filter %#', async (query, plans) => {
  const found = [];
  for (let next = `/v1/revisions?limit=2&${query}`; next !== undefined;) {
    const { items, headers } = await list(next);
    found.push(...items.map(({ objectId }) => objectId));
    next = /<(.*)>/.exec(headers.get('link'))?.[1];
  }
  expect(found).toEqual(plans.map(({ objectId }) => objectId));
});

test('the routes for revisions and changes include change sets only on request', async () => {
  for (const route of [`${path}/revisions?limit=9`, `/v1/changes?since=${since}`]) {
    expect(JSON.stringify((await list(route)).items)).not.toContain('changeSet');
    expect(JSON.stringify((await list(`${route}&hasChangeSets=true`)).items)).toContain(
      '"changeSet":"spring"',
    );
  }
  expect(await get(`${path}/revisions/${deletion.items[0].revision}`)).not.toHaveProperty('statedByClient');
});

test('the manifest lists a plan again that changes between its pages', async () => {
  const own = await openOrg();
  const plans = [own.newPlan(), own.newPlan(), own.newPlan()];
  const { items } = await own.transact(plans.map((plan) => put(plan)));
  const toEntry = ({ objectId, revision }) => ({ objectId, revision });
  const page = await own.get('/v1/manifest?limit=2');
  expect(page.items).toEqual(items.slice(0, 2).map(toEntry));
  const later = await own.transact([
    put({ ...plans[0], planType: 'HMO' }, items[0].revision),
    remove(items[1]),
  ]);
  const last = await own.get(`/v1/manifest?limit=2&cursor=${page.cursor}`);
  expect([last.items, last.cursor]).toEqual([[items[2], later.items[0]].map(toEntry), undefined]);
  const feed = await own.get(`/v1/changes?since=${page.headers.get('change-token')}`);
  expect(feed.items.map(toEntry)).toEqual(later.items.map(toEntry));
});

test('a follower that has lost its position fetches only the plans that differ', async () => {
  const own = await openOrg();
  const [same, changed, deleted, added] = Array.from({ length: 4 }, () => own.newPlan());
  const { items } = await own.transact([same, changed, deleted].map((plan) => put(plan)));
  const paths = [];
  let hasBegun = false;
  using proxy = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    async fetch({ method, url }) {
      const { pathname, search } = new URL(url);
      if (hasBegun && method === 'GET' && paths.push(pathname) === 1)
        return new Response(null, { status: 410 });
      const response = await call('GET', pathname + search, { headers: own.authorized });
      const headers = [...response.headers].filter(([name]) => /^(etag|link|change-token)$/.test(name));
      return new Response(await response.text(), { status: response.status, headers });
    },
  });
  const follower = new Follower(proxy.url.href, '');
  await follower.begin();
  hasBegun = true;
  const edited = { ...changed, planType: 'HMO' };
  await own.transact([put(edited, items[1].revision), remove(items[2]), put(added)]);
  await follower.catchUp();
  expect([...follower.plans.values()].map((body) => JSON.parse(body))).toEqual([same, edited, added]);
  expect(paths.filter((path) => !['/v1/changes', '/v1/manifest', '/v1/me'].includes(path))).toEqual(
    [changed, added].map(({ objectId }) => `/v1/plans/${objectId}`),
  );
});
