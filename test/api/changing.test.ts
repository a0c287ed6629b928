import { describe, expect, test } from 'bun:test';
import change from '../fixtures/plan-patch.json' with { type: 'json' };
import { alias } from '../support/names.ts';
import { api, call, indexingState, readDocuments, token, untilSearchable } from '../support/planbase.ts';
import { listIds, type Plan, planNumber, unique } from '../support/plans.ts';
import { toUsualKey } from '../support/usual-key.ts';

interface Stored {
  readonly plan: Plan;
  readonly path: string;
  readonly etag: string;
}

async function stored(): Promise<Stored> {
  const plan = planNumber(unique());
  const response = await call('POST', '/v1/plans', { body: plan });
  expect(response.status).toBe(201);
  return { plan, path: `/v1/plans/${plan.objectId}`, etag: response.headers.get('etag') ?? '' };
}

const put = ({ path }: Stored, body: unknown, headers: Record<string, string>) =>
  call('PUT', path, { body, headers });

function patch({ path }: Stored, type: string, body: unknown, ifMatch: string) {
  return call('PATCH', path, { body, headers: { 'if-match': ifMatch, 'content-type': type } });
}

const merge = 'application/json';
const mergePatch = 'application/merge-patch+json';
const jsonPatch = 'application/json-patch+json';

/** Returns the same change in all three media types. */
const inEachType = (planType: string): readonly (readonly [string, unknown])[] => [
  [merge, { planType }],
  [mergePatch, { planType }],
  [jsonPatch, [{ op: 'replace', path: '/planType', value: planType }]],
];

async function read(path: string): Promise<{ etag: string; body: unknown }> {
  const response = await call('GET', path);
  expect(response.status).toBe(200);
  return { etag: response.headers.get('etag') ?? '', body: await response.json() };
}

async function readType(response: Response): Promise<string> {
  // `Problem` in the contract.
  const { type } = (await response.json()) as { type: string };
  return `${response.status} ${type.slice(type.lastIndexOf(':') + 1)}`;
}

test('the examples of the contract change, add and remove a service', async () => {
  const { paths } = await (await fetch(`${api}/openapi.json`)).json();
  const plan = paths['/v1/plans'].post.requestBody.content['application/json'].example;
  const objectId = unique();
  const withOwnIds = (example) => JSON.parse(JSON.stringify(example).replaceAll(plan.objectId, objectId));
  expect((await call('POST', '/v1/plans', { body: withOwnIds(plan) })).status).toBe(201);
  const { content } = paths['/v1/plans/{objectId}'].patch.requestBody;
  const shown: unknown[] = [];
  for (const [type, { examples = {} }] of Object.entries(content)) {
    for (const { value } of Object.values(examples)) {
      const response = await patch({ path: `/v1/plans/${objectId}` }, type, withOwnIds(value), '*');
      expect(response.status).toBe(200);
      const { linkedPlanServices } = (await response.json()) as Plan;
      shown.push(
        linkedPlanServices.map(({ linkedService, planserviceCostShares: { copay } }) => [
          linkedService.name,
          copay,
        ]),
      );
    }
  }
  const [changed, added] = [
    ['Sports physical', 20],
    ['Eye exam', 15],
  ];
  expect(shown).toEqual([[changed], [changed, added], [changed]]);
});

describe('a replacement', () => {
  test('stores the whole plan and removes omitted objects', async () => {
    const before = await stored();
    const [first] = before.plan.linkedPlanServices;
    const after = { ...before.plan, planType: 'outOfNetwork', linkedPlanServices: [first] };
    await untilSearchable(before.plan.objectId);
    const response = await put(before, after, { 'if-match': before.etag, prefer: 'wait=20' });
    expect(response.status).toBe(200);
    expect(response.headers.get('etag')).toMatch(/^"[A-Za-z0-9._~-]{1,64}"$/);
    expect(await response.json()).toEqual(after);
    expect(await read(before.path)).toEqual({ etag: response.headers.get('etag') ?? '', body: after });
    const removed = listIds(before.plan).filter((id) => !listIds(after as Plan).includes(id));
    expect(removed).toHaveLength(3);
    for (const id of removed) expect((await call('GET', `/v1/objects/${id}`)).status).toBe(404);
    const keys = listIds(after as Plan).map((id) => toUsualKey(id, after._org));
    expect(await readDocuments(before.plan.objectId, alias)).toEqual(keys);
  });

  test('with an equal plan keeps the entity tag', async () => {
    const before = await stored();
    const reversed = Object.fromEntries(Object.entries(before.plan).reverse());
    const response = await put(before, reversed, { 'if-match': '*' });
    expect([response.status, response.headers.get('etag')]).toEqual([200, before.etag]);
  });

  test('explains why it is rejected', async () => {
    const before = await stored();
    const { plan, path } = before;
    expect(await readType(await put(before, plan, {}))).toBe('428 precondition-required');
    expect(await readType(await put(before, plan, { 'if-match': '"1"' }))).toBe('412 precondition-failed');
    expect(await readType(await put(before, plan, { 'if-match': 'x' }))).toBe('400 malformed-parameter');
    const other = planNumber(unique());
    expect(await readType(await put(before, other, { 'if-match': '*' }))).toBe('422 invalid-body');
    const twice = { ...plan, planCostShares: { ...plan.planCostShares, objectId: plan.objectId } };
    expect(await readType(await put(before, twice, { 'if-match': '*' }))).toBe('422 invalid-body');
    const existing = await put(before, plan, { 'if-none-match': '*' });
    expect([existing.headers.get('etag'), await existing.json()]).toMatchObject([
      before.etag,
      { status: 412, detail: expect.stringContaining('only creates') },
    ]);
    expect(
      await readType(
        await call('PUT', `${path}-none`, { body: { ...plan, objectId: `${plan.objectId}-none` } }),
      ),
    ).toBe('404 not-found');
  });
});

describe('a patch', () => {
  test('adds a service by its objectId, and has no effect when repeated', async () => {
    const suffix = unique();
    const plan = planNumber(suffix);
    const parts = JSON.parse(JSON.stringify(change), (key, value) =>
      key === 'objectId' ? `${value}-${suffix}` : value,
    );
    const created = await call('POST', '/v1/plans', { body: plan });
    const before = { plan, path: `/v1/plans/${plan.objectId}`, etag: created.headers.get('etag') ?? '' };
    const first = await patch(before, merge, parts, before.etag);
    expect(first.status).toBe(200);
    const after = (await first.json()) as Plan;
    expect(after.linkedPlanServices).toEqual([...plan.linkedPlanServices, ...parts.linkedPlanServices]);
    const etag = first.headers.get('etag') ?? '';
    const second = await patch(before, merge, parts, etag);
    expect([second.status, second.headers.get('etag')]).toEqual([200, etag]);
    expect(await second.json()).toEqual(after);
  });

  test.each([merge, jsonPatch])(
    'as %s with If-Match: * is never lost among concurrent ones',
    async (type) => {
      const before = await stored();
      const answers = await Promise.all(
        before.plan.linkedPlanServices.map(({ planserviceCostShares: { objectId } }, n) => {
          const copay = 1_000 + n;
          const path = `/linkedPlanServices/${n}/planserviceCostShares/copay`;
          const merged = { planserviceCostShares: { objectId, copay } };
          return patch(before, type, type === merge ? merged : [{ op: 'replace', path, value: copay }], '*');
        }),
      );
      expect(answers.map(({ status }) => status)).toEqual([200, 200]);
      const after = (await read(before.path)).body as Plan;
      expect(after.linkedPlanServices.map((service) => service.planserviceCostShares.copay)).toEqual([
        1_000, 1_001,
      ]);
    },
  );

  test('of rates changes the entry that it means, or names the stored ones', async () => {
    const before = await stored();
    const [one, other] = ['48201', '48157'].map((county) => ({
      ratingArea: 10,
      counties: [county],
      prices: { 0: 300 },
    }));
    const send = async (...premiums) => await (await patch(before, merge, { premiums }, '*')).json();
    await send(one, other);
    expect(await send({ ratingArea: 10, prices: { 0: 450 } })).toMatchObject({
      status: 422,
      errors: [
        { pointer: '/premiums/0', detail: expect.stringContaining('in 48201; rating area 10 in 48157') },
      ],
    });
    const changed = { ...one, prices: { 0: 450 } };
    expect((await send(changed)).premiums).toEqual([changed, other]);
  });

  test('with an invalid result is rejected and changes nothing', async () => {
    const before = await stored();
    const invalid: readonly (readonly [string, unknown, string])[] = [
      [merge, { planType: null, surplus: 1 }, '422 invalid-result'],
      [merge, { objectId: 'another' }, '422 invalid-result'],
      [mergePatch, { planType: null }, '422 invalid-result'],
      [jsonPatch, [{ op: 'remove', path: '/planType' }], '422 invalid-result'],
      [jsonPatch, [{ op: 'replace', path: '', value: null }], '422 invalid-result'],
      [jsonPatch, [{ op: 'add', path: '/nowhere/x', value: 1 }], '422 patch-not-applicable'],
      [jsonPatch, [{ op: 'test', path: '/planType', value: 'no' }], '409 patch-test-failed'],
      [jsonPatch, [{ op: 'burn', path: '/planType' }], '422 invalid-body'],
      [jsonPatch, {}, '422 invalid-body'],
      [merge, [], '422 invalid-body'],
    ];
    for (const [type, body, expected] of invalid) {
      expect(`${JSON.stringify(body)} ${await readType(await patch(before, type, body, before.etag))}`).toBe(
        `${JSON.stringify(body)} ${expected}`,
      );
    }
    expect(await read(before.path)).toEqual({ etag: before.etag, body: before.plan });
  });

  test('names the operation that has failed', async () => {
    const operations = ['inNetwork', 'no'].map((value) => ({ op: 'test', path: '/planType', value }));
    const response = await patch(await stored(), jsonPatch, operations, '*');
    expect(await response.json()).toMatchObject({ status: 409, errors: [{ pointer: '/1' }] });
  });

  test('must meet its precondition before its operations are applied', async () => {
    const before = await stored();
    const failing = [{ op: 'test', path: '/planType', value: 'no' }];
    expect(await readType(await patch(before, jsonPatch, failing, '"1"'))).toBe('412 precondition-failed');
    const none = await call('PATCH', before.path, { body: {} });
    expect(await readType(none)).toBe('428 precondition-required');
    const typeless = await call('PATCH', before.path, {
      body: 'x',
      headers: { 'content-type': 'text/plain' },
    });
    expect([typeless.status, typeless.headers.get('accept-patch')]).toEqual([
      415,
      `${merge}, ${mergePatch}, ${jsonPatch}`,
    ]);
  });
});

test('an object is returned with its children and the id of its plan', async () => {
  const { plan, path, etag } = await stored();
  const [service] = plan.linkedPlanServices;
  for (const object of [plan, plan.planCostShares, service, service?.linkedService]) {
    const response = await call('GET', `/v1/objects/${object?.objectId}`);
    expect(response.status).toBe(200);
    expect(response.headers.get('link')).toBe(`<${path}>; rel="up"`);
    expect(response.headers.get('etag')).toBe(etag);
    expect(await response.json()).toEqual(object);
  }
  const headers = { 'if-none-match': etag };
  expect((await call('GET', `/v1/objects/${service?.objectId}`, { headers })).status).toBe(304);
  for (const [refused, status] of [
    [{ 'if-match': '"1"' }, 412],
    [{ 'change-token': '9007199254740991' }, 400],
  ] as const) {
    expect((await call('GET', `/v1/objects/${service?.objectId}`, { headers: refused })).status).toBe(status);
  }
});

describe('a read', () => {
  test('with If-Match returns only the matching version', async () => {
    const { path, etag } = await stored();
    expect((await call('GET', path, { headers: { 'if-match': etag } })).status).toBe(200);
    expect((await call('GET', path, { headers: { 'if-match': '"1"' } })).status).toBe(412);
  });

  test('with a Change-Token from the future is 400', async () => {
    const { path, etag } = await stored();
    const token = etag.slice(1, -1);
    expect((await call('GET', path, { headers: { 'change-token': token } })).status).toBe(200);
    for (const unknown of ['9007199254740991', 'v2.opaque~']) {
      expect((await call('GET', path, { headers: { 'change-token': unknown } })).status).toBe(400);
    }
  });
});

describe('Prefer', () => {
  test('wait: responds when the write is searchable', async () => {
    const plan = planNumber(unique());
    const response = await call('POST', '/v1/plans', { body: plan, headers: { prefer: 'wait=31' } });
    expect(response.headers.get('indexing-state')).toBe('searchable');
    // The longest wait.
    expect(response.headers.get('preference-applied')).toBe('wait=30');
    expect(await indexingState(plan.objectId)).toBe('searchable');
    const headers = { 'if-match': '*', prefer: 'wait=20' };
    for (const method of ['PUT', 'PATCH']) {
      const body = { ...plan, planType: method };
      const changed = await call(method, `/v1/plans/${plan.objectId}`, { body, headers });
      expect([changed.status, changed.headers.get('indexing-state')]).toEqual([200, 'searchable']);
    }
    const deleted = await call('DELETE', `/v1/plans/${plan.objectId}`, { headers });
    expect([deleted.status, deleted.headers.get('indexing-state')]).toEqual([204, 'searchable']);
  });

  test('wait=0: responds immediately with the current state', async () => {
    const response = await call('POST', '/v1/plans', {
      body: planNumber(unique()),
      headers: { prefer: 'respond-async, wait=0' },
    });
    expect(response.headers.get('indexing-state')).toBeOneOf(['pending', 'searchable']);
    expect(response.headers.get('preference-applied')).toBe('wait=0');
  });

  test('return=minimal: responds without a body', async () => {
    const plan = planNumber(unique());
    const path = `/v1/plans/${plan.objectId}`;
    const headers = { prefer: 'return=minimal' };
    const created = await call('POST', '/v1/plans', { body: plan, headers });
    expect([created.status, created.headers.get('location'), await created.text()]).toEqual([204, path, '']);
    const ifMatch = { 'if-match': '*', ...headers };
    expect((await call('PUT', path, { body: { ...plan, planType: 'x' }, headers: ifMatch })).status).toBe(
      204,
    );
    const changed = await call('PATCH', path, { body: { planType: 'y' }, headers: ifMatch });
    expect([changed.status, changed.headers.get('preference-applied')]).toEqual([204, 'return=minimal']);
    expect((await read(path)).etag).toBe(changed.headers.get('etag') ?? '');
  });
});

describe('Idempotency-Key', () => {
  const post = (body: unknown, key: string, headers = {}) =>
    call('POST', '/v1/plans', { body, headers: { 'idempotency-key': key, ...headers } });

  test('fifty concurrent creates with the same key create one plan', async () => {
    const plan = planNumber(unique());
    const key = unique();
    const answers = await Promise.all(Array.from({ length: 50 }, () => post(plan, key)));
    expect(new Set(answers.map(({ status }) => status))).toEqual(new Set([201]));
    expect(new Set(answers.map(({ headers }) => headers.get('etag'))).size).toBe(1);
    expect(new Set(await Promise.all(answers.map((answer) => answer.text()))).size).toBe(1);
    expect(answers.filter(({ headers }) => headers.get('idempotency-replayed') === 'true')).toHaveLength(49);
  });

  test('cannot be reused for another body, but by another caller', async () => {
    const key = unique();
    expect((await post(planNumber(unique()), key)).status).toBe(201);
    expect(await readType(await post(planNumber(unique()), key))).toBe('422 idempotency-key-reused');
    const authorization = `Bearer ${await token({ subject: 'somebody-else' })}`;
    expect((await post(planNumber(unique()), key, { authorization })).status).toBe(201);
  });

  test('a repeated change gets its first answer, whatever has happened since', async () => {
    const answerOf = async (response: Response) => [
      response.status,
      response.headers.get('etag'),
      response.headers.get('change-token'),
      await response.text(),
    ];
    const put = (plan: Plan) => ['PUT', 'application/json', { ...plan, planType: 'mine' }] as const;
    for (const toChange of [
      put,
      ...inEachType('mine').map(
        ([type, body]) =>
          () =>
            ['PATCH', type, body] as const,
      ),
      () => ['DELETE', undefined, undefined] as const,
    ]) {
      const { plan, path, etag } = await stored();
      const [method, type, body] = toChange(plan);
      const headers = { 'if-match': etag, 'idempotency-key': 'one', ...(type && { 'content-type': type }) };
      const change = () => call(method, path, { headers, ...(body !== undefined && { body }) });
      const first = await answerOf(await change());
      expect(first[0]).toBe(method === 'DELETE' ? 204 : 200);
      const others = { ...plan, planType: 'of somebody else' };
      const condition = method === 'DELETE' ? { 'if-none-match': '*' } : { 'if-match': '*' };
      expect((await call('PUT', path, { body: others, headers: condition })).ok).toBe(true);
      const again = await change();
      expect(again.headers.get('idempotency-replayed')).toBe('true');
      expect(await answerOf(again)).toEqual(first);
      expect((await read(path)).body).toEqual(others);
    }
  });

  test('does not keep a program from changing a plan that sends one key with all requests', async () => {
    const [{ plan, path }, other] = [await stored(), await stored()];
    const headers = { 'if-match': '*', 'idempotency-key': 'always' };
    for (const method of ['PUT', 'PATCH']) {
      for (const planType of ['a', 'b', 'a', 'b']) {
        const body = method === 'PUT' ? { ...plan, planType } : { planType };
        expect((await call(method, path, { body, headers })).status).toBe(200);
        expect((await read(path)).body).toEqual({ ...plan, planType });
      }
    }
    // Another condition makes it another request, and so does another plan.
    const outdated = { body: { planType: 'b' }, headers: { ...headers, 'if-match': '"1"' } };
    expect((await call('PATCH', path, outdated)).status).toBe(412);
    for (const each of [path, other.path]) {
      expect((await call('DELETE', each, { headers })).status).toBe(204);
      expect((await call('GET', each)).status).toBe(404);
    }
  });

  test('that is empty replays no response', async () => {
    const { path } = await stored();
    const remove = () => call('DELETE', path, { headers: { 'if-match': '*', 'idempotency-key': '' } });
    expect([(await remove()).status, (await remove()).status]).toEqual([204, 404]);
  });
});
