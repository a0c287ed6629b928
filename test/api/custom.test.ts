import { afterAll, describe, expect, test } from 'bun:test';
import { everyKind, everyStructure, repeatField } from '../support/custom.ts';
import { authorize, call } from '../support/planbase.ts';
import { planNumber, unique } from '../support/plans.ts';
import { startApi } from '../support/role.ts';
import { whenVisible } from '../support/when-visible.ts';

const org = `custom-${unique()}.example`;
const authorized = await authorize({ org });
const open = await startApi({
  PUBLIC_ORG: org,
  AUTH_ORGS: 'on',
  LOG_LEVEL: 'debug',
  SEARCH_TIMEOUT_MS: '4000',
});
const paths: string[] = [];
const anyRevision = { 'if-match': '*' };

const send = (method: string, path: string, body?: unknown, headers = {}) =>
  call(method, path, { base: open.url, body, headers: { ...authorized, ...headers } });
const read = async (path: string) => (await send('GET', path)).json();
const patch = (path: string, body: unknown, type = 'json') =>
  send('PATCH', path, body, { ...anyRevision, 'content-type': `application/${type}` });
const importLine = async (plan: unknown, headers = {}) =>
  (
    await send('POST', '/v1/imports?existing=replace', plan, {
      'content-type': 'application/x-ndjson',
      ...headers,
    })
  ).json();
const toRevision = (response: Response) => Number(response.headers.get('change-token'));
const undo = (path: string, write: Response) =>
  whenVisible(() => send('POST', `${path}/revisions/${toRevision(write)}/undo`, undefined, anyRevision));

afterAll(async () => {
  for (const path of paths) await call('DELETE', path, { headers: { ...authorized, ...anyRevision } });
});

/** The plan, its benefit, and its first service each get these fields. */
function makePlan(custom: object | undefined, suffix = unique()) {
  const plan = JSON.parse(JSON.stringify(planNumber(suffix)).replaceAll('example.com', org));
  plan.linkedPlanServices[0].custom = custom;
  const ids = { _org: org, objectId: `benefit-${suffix}`, objectType: 'benefit' };
  const benefits = [{ ...ids, code: 'specialist', name: 'Specialist', covered: true, copay: 40, custom }];
  return { ...plan, benefits, custom };
}

async function create(plan = makePlan(everyKind)) {
  const path = `/v1/plans/${plan.objectId}`;
  paths.push(path);
  const created = await send('POST', '/v1/plans', plan);
  expect(created.status).toBe(201);
  return { plan, path, created };
}

/** Each replaces a stored plan, and returns the problem if there is one. */
const writes = {
  PUT: async (path, plan) => (await send('PUT', path, plan, anyRevision)).json(),
  'a partial plan': async (path, plan) => (await patch(path, plan)).json(),
  'a merge patch': async (path, plan) => (await patch(path, plan, 'merge-patch+json')).json(),
  'a JSON Patch': async (path, plan) => {
    const operations = Object.entries(plan).map(([name, value]) => ({ op: 'add', path: `/${name}`, value }));
    return (await patch(path, operations, 'json-patch+json')).json();
  },
  'an import': async (_, plan) => (await importLine(plan)).problem,
  'a transaction': async (_, plan, revision) => {
    const write = { action: 'put', objectId: plan.objectId, revision, plan };
    return (await send('POST', '/v1/transactions', { writes: [write] })).json();
  },
};

const fullList = Array.from({ length: 100 }, (_, at) => at);

describe.each(Object.entries(writes))('%s', (_, write) => {
  test('stores every kind of value as it was sent', async () => {
    const suffix = unique();
    const { path, created } = await create(makePlan(undefined, suffix));
    const plan = makePlan({ ...everyKind, ...everyStructure }, suffix);
    await write(path, plan, toRevision(created));
    expect(await read(path)).toEqual(plan);
  });

  test('refuses value number 5,001, even if that is an empty list', async () => {
    const { plan, path, created } = await create({
      ...makePlan(undefined),
      custom: repeatField(50, fullList),
    });
    plan.benefits[0].custom = { more: [] };
    expect(await write(path, plan, toRevision(created))).toMatchObject({
      status: 422,
      errors: [
        {
          pointer: expect.stringMatching(/\/benefits\/0\/custom$/),
          detail: expect.stringContaining('has 5001'),
        },
      ],
    });
  });
});

test.each([
  ['null', '/custom/a', { a: null }],
  ['null in an object', '/custom/a/0/b', { a: [{ b: null, c: 'confidential' }] }],
  ['a list in a list', '/custom/a/1', { a: [1, ['confidential']] }],
  ['an empty text', '/custom/a', { a: '' }],
  ['a long text', '/custom/a', { a: 'confidential'.repeat(84) }],
  ['half a character', '/custom/a', { a: '\ud800' }],
  ['an inexact number', '/custom/a', { a: 2 ** 53 }],
  ['a long list', '/custom/a', { a: [...fullList, 1] }],
  ['the name _org', '/custom/_org', { _org: 'confidential' }],
  ['a name with a dot', '/custom/a.b', { 'a.b': 1 }],
  ['101 names', '/custom', repeatField(101, 1)],
  ['5,100 values', '/custom', repeatField(51, fullList)],
])('a new plan with %s is refused at %s', async (_, pointer, custom) => {
  const response = await send('POST', '/v1/plans', { ...makePlan(undefined), custom });
  expect(await response.json()).toMatchObject({
    status: 422,
    errors: expect.arrayContaining([expect.objectContaining({ pointer })]),
  });
});

test.each([
  ['must not be empty', ''],
  ['at most 1000 characters', 'a'.repeat(1_001)],
  ['<= 9007199254740991', 1e17],
  ['>= -9007199254740991', [1, -1e17]],
])('the refusal of a value says "%s"', async (words, value) => {
  const response = await send('POST', '/v1/plans', { ...makePlan(undefined), custom: { value } });
  expect(await response.json()).toMatchObject({ errors: [{ detail: expect.stringContaining(words) }] });
});

const nest = (depth: number, wrap) => (depth === 0 ? 1 : wrap(nest(depth - 1, wrap)));

test.each([
  ['/a/a/a/a/a/a', 'at most 5 names', nest(6, (a) => ({ a }))],
  ['/a/a/a/a/a/a', 'at most 5 names', nest(60, (a) => ({ a }))],
  ['/a/0/a/0/a', 'at most 2 lists', nest(3, (a) => ({ a: [a === 1 ? {} : a] }))],
  ['/a', 'at most 100 properties', { a: repeatField(101, 1) }],
  ['/a/0/b', 'at most 100 items', { a: [{ b: Array(101).fill({}) }] }],
  ['/a/b', 'at most 1000 characters', { a: { b: 'a'.repeat(1_001) } }],
  ['', 'limit of 5000', { a: Array(100).fill(repeatField(50, 1)) }],
  ['/a', 'only objects', { a: [{}, 1] }],
  ['/a/keyword', 'another name', { a: { keyword: 1 } }],
])('a structure is refused at /custom%s with the words "%s"', async (steps, words, custom) => {
  const { path } = await create(makePlan(undefined));
  const refusal = {
    status: 422,
    errors: [{ pointer: `/custom${steps}`, detail: expect.stringContaining(words) }],
  };
  expect(await (await send('POST', '/v1/plans', { ...makePlan(undefined), custom })).json()).toMatchObject(
    refusal,
  );
  expect(await (await patch(path, { custom })).json()).toMatchObject(refusal);
});

test('a patch or a long line with too many values is refused before they are validated', async () => {
  const { plan, path } = await create(makePlan(undefined));
  const custom = repeatField(100, repeatField(100, null));
  const refusal = { status: 422, errors: [{ detail: expect.stringContaining('limit of 5000') }] };
  expect(await (await patch(path, { custom })).json()).toMatchObject(refusal);
  expect((await importLine({ ...plan, custom })).problem).toMatchObject(refusal);
});

test('a patch that leaves an item of a custom list invalid is not told to be a partial plan', async () => {
  const { path } = await create(makePlan(undefined));
  const { detail } = await (await patch(path, { custom: { a: [{ _b: 1 }] } }, 'merge-patch+json')).json();
  expect(detail).toEndWith('send a JSON Patch.');
});

test.each([
  ['json', (text) => ({ benefits: [{ code: 'specialist', copay: 50 }], custom: { notes: [{ text }] } })],
  [
    'json-patch+json',
    (value) => [
      { op: 'replace', path: '/benefits/0/copay', value: 50 },
      { op: 'add', path: '/custom/text', value },
    ],
  ],
])(
  'a custom field named text in a patch as %s does not keep an outdated text of a price',
  async (type, toPatch) => {
    const plan = makePlan({});
    plan.benefits[0].text = 'Forty dollars';
    const { path } = await create(plan);
    const { benefits } = await (await patch(path, toPatch('Forty dollars'), type)).json();
    expect({ copay: benefits[0].copay, text: benefits[0].text }).toEqual({ copay: 50, text: undefined });
  },
);

test('an unknown property of a benefit or a service points to custom', async () => {
  const plan = makePlan(undefined);
  for (const child of [plan.benefits[0], plan.linkedPlanServices[0]]) child.color = 'red';
  const error = { detail: expect.stringContaining('in "custom"') };
  expect(await (await send('POST', '/v1/plans', plan)).json()).toMatchObject({ errors: [error, error] });
});

test('a partial plan replaces a custom list, keeps other fields, and treats custom.objectId as data', async () => {
  const { plan, path } = await create();
  const custom = { channels: ['web'], objectId: plan.planCostShares.objectId, copay: 1 };
  const added = { ...plan.benefits[0], objectId: `added-${unique()}`, code: 'other' };
  await patch(path, { custom: { objectId: added.objectId } });
  await patch(path, { benefits: [added], custom });
  expect(await read(path)).toEqual({
    ...plan,
    benefits: [...plan.benefits, added],
    custom: { ...everyKind, ...custom },
  });
});

test('null removes a field in a merge patch, and a partial plan gets advice', async () => {
  const { path } = await create(makePlan({ a: 1, b: 2 }));
  for (const a of [null, ''])
    expect((await (await patch(path, { custom: { a } })).json()).detail).toContain('To remove');
  await patch(path, { custom: { a: null } }, 'merge-patch+json');
  expect((await read(path)).custom).toEqual({ b: 2 });
});

test('an undo keeps later fields, even those named like a price', async () => {
  const { plan, path } = await create(makePlan(undefined));
  const set = (custom) =>
    patch(path, { custom, benefits: [{ objectId: plan.benefits[0].objectId, custom }] });
  const first = await set({ copay: 1 });
  await set({ text: 'later' });
  const { custom, benefits } = await (await undo(path, first)).json();
  expect([custom, benefits[0].custom]).toEqual([{ text: 'later' }, { text: 'later' }]);
});

test('an undo does not merge a list that has changed again', async () => {
  const { path } = await create(makePlan({ list: [1] }));
  const first = await patch(path, { custom: { list: [1, 2] } });
  await patch(path, { custom: { list: [1, 2, 3] } });
  expect(await (await undo(path, first)).json()).toMatchObject({
    status: 409,
    errors: [{ pointer: '/custom/list' }],
  });
});

test('an undo cannot take a plan beyond 5,000 values', async () => {
  const { path } = await create({ ...makePlan(undefined), custom: repeatField(50, fullList) });
  const first = await patch(path, { custom: { f0: 1 } });
  await patch(path, { custom: { more: 1 } });
  expect(await (await undo(path, first)).json()).toMatchObject({
    status: 422,
    errors: [{ pointer: '/custom' }],
  });
});

test('a difference has changes of order, of type, and of a field named objectId', async () => {
  const before = { list: [1, 2], objectId: 'a', rating: 4, same: [1], wrapped: 'a' };
  const after = { list: [2, 1], objectId: 'b', rating: '4', same: [1], wrapped: ['a'] };
  const { path } = await create(makePlan(before));
  await patch(path, { custom: after });
  const { changes } = await (await whenVisible(() => send('GET', `${path}/difference`))).json();
  expect(changes).toEqual(
    ['list', 'objectId', 'rating', 'wrapped'].map((name) => ({
      path: `/custom/${name}`,
      from: before[name],
      to: after[name],
    })),
  );
});

test('an import counts the fields that it removes only on request', async () => {
  const suffix = unique();
  await create(makePlan({ a: 1, b: 2 }, suffix));
  const prefer = 'count-removed-custom';
  expect(await importLine(makePlan({ a: 5 }, suffix), { prefer })).toMatchObject({ removedCustom: 3 });
  expect(await importLine(makePlan(undefined, suffix))).not.toHaveProperty('removedCustom');
});

describe('without a token', async () => {
  const suffix = unique();
  const sold = {
    planYear: 2027,
    state: 'TX',
    premiums: [{ ratingArea: 1, counties: ['48225'], prices: { 0: 300 } }],
  };
  const custom = { ...everyKind, tiers: [{ cap: { note: 'confidential' } }] };
  const { plan, path, created } = await create({ ...makePlan(custom, suffix), ...sold });
  const plain = await create({ ...makePlan({}), attributes: { custom: '"custom":{' } });
  const shown = { ...makePlan(undefined, suffix), ...sold };
  const current = { 'change-token': `${toRevision(plain.created)}` };
  const visit = (url: string, headers = {}, more = {}) =>
    whenVisible(() => fetch(open.url + url, { headers: { ...current, ...headers }, ...more }));

  test('a plan lacks its custom fields, and that copy is neither cached nor written back', async () => {
    const response = await visit(path);
    const etag = response.headers.get('etag');
    expect(await response.json()).toEqual(shown);
    expect(response.headers.get('cache-control')).toBe('no-store');
    for (const tag of [etag, created.headers.get('etag'), '*'])
      expect((await visit(path, { 'if-none-match': tag })).status).toBe(200);
    expect((await visit(path, { 'if-match': etag })).status).toBe(412);
    // The typed client takes a tag's digits for the revision.
    expect((await send('PUT', path, shown, { 'if-match': etag.replaceAll(/[a-z-]/g, '') })).status).toBe(412);
    expect((await send('PUT', path, shown, { 'if-match': etag })).status).toBe(412);
    expect(await (await send('GET', path, undefined, { 'if-none-match': etag })).json()).toEqual(plan);
  });

  test('a list has the same copy and tag, and its item cannot be written back', async () => {
    const url = `/v1/plans?include=plan&objectId=${plan.objectId}`;
    const response = await visit(url);
    const [item] = (await response.json()).items;
    expect(item.plan).toEqual(shown);
    expect(item.etag).toBe((await visit(path)).headers.get('etag'));
    expect(response.headers.get('cache-control')).toBe('no-store');
    const writes = [{ action: 'put', objectId: item.objectId, revision: item.revision, plan: item.plan }];
    expect((await send('POST', '/v1/transactions', { writes })).status).toBe(412);
    expect((await read(url)).items[0].plan).toEqual(plan);
  });

  test('plans without custom fields keep their bytes and entity tags', async () => {
    expect(await (await visit(plain.path)).text()).toBe(await (await send('GET', plain.path)).text());
    expect((await visit(plain.path, { 'if-none-match': plain.created.headers.get('etag') })).status).toBe(
      304,
    );
    const list = await visit(`/v1/plans?include=plan&objectId=${plain.plan.objectId}`);
    expect(list.headers.get('cache-control')).toBeNull();
  });

  test('a list does not find a plan by the words in its items', async () => {
    const count = async (response) => (await response.json()).items.length;
    expect(await count(await visit('/v1/plans?q=confidential'))).toBe(0);
    expect((await visit('/v1/plans?q=confidential&customWords=true')).status).toBe(401);
  });

  test('no list has a value', async () => {
    for (const response of [
      await visit('/v1/plans?state=TX&service=specialist'),
      await visit('/v1/plans?state=TX&serviceName=yearly'),
    ]) {
      const text = await response.text();
      expect(text).toContain(plan.objectId);
      expect(text).not.toMatch(/confidential|starRating/);
    }
  });

  test('no filter or suggestion gives a value away', async () => {
    for (const query of ['q=confidential', 'attribute=costCenter:0815'])
      expect(await (await visit(`/v1/plans?${query}`)).json()).toMatchObject({ items: [] });
    const suggestions = await visit('/v1/suggestions?prefix=confid');
    expect(await suggestions.json()).toEqual({ serviceNames: [], planTypes: [] });
  });
});

test('the API has logged no value', () => {
  expect(open.log()).not.toBeEmpty();
  expect(JSON.stringify(open.log())).not.toContain('confidential');
});
