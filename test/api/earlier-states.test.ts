import { describe, expect, test } from 'bun:test';
import { call } from '../support/planbase.ts';
import { type Plan, planNumber, unique } from '../support/plans.ts';

const merge = { 'content-type': 'application/merge-patch+json' };

/** Creates a plan with copay 23, and raises it to 24 in a later millisecond. Returns its path and both revisions. */
async function createAndPatch(plan: Plan = planNumber(unique())) {
  const path = `/v1/plans/${plan.objectId}`;
  const created = await call('POST', '/v1/plans', { body: plan });
  await Bun.sleep(2);
  const headers = { ...merge, 'if-match': created.headers.get('etag') ?? '' };
  const patched = await call('PATCH', path, { headers, body: { planCostShares: { copay: 24 } } });
  expect([created.status, patched.status]).toEqual([201, 200]);
  const [first = 0, second = 0] = [created, patched].map(({ headers }) =>
    Number(headers.get('change-token')),
  );
  return { path, objectId: plan.objectId, first, second };
}

async function remove(path: string): Promise<number> {
  const response = await call('DELETE', path, { headers: { 'if-match': '*' } });
  expect(response.status).toBe(204);
  return Number(response.headers.get('change-token'));
}

/** Returns status and body. */
async function get(path: string): Promise<readonly [number, unknown]> {
  const response = await call('GET', path);
  return [response.status, await response.json()];
}

const copay = (from: number, to: number) => [{ path: '/planCostShares/copay', from, to }];

describe('the difference', () => {
  test('is that of the last write, directly after it', async () => {
    const { path, objectId, first, second } = await createAndPatch();
    const expected = {
      from: { objectId, revision: first },
      to: { objectId, revision: second },
      changes: copay(23, 24),
      isComplete: true,
    };
    expect(await get(`${path}/difference`)).toEqual([200, expected]);
    expect(await get(`${path}/difference?to=${second}`)).toEqual([200, expected]);
    const head = await call('HEAD', `${path}/difference`);
    expect([head.status, await head.text()]).toEqual([200, '']);
  });

  test('compares any two revisions, even of a deleted plan', async () => {
    const { path, first, second } = await createAndPatch();
    const deleted = await remove(path);
    const compare = (query: string) => get(`${path}/difference?${query}`);
    expect(await compare(`from=${first}&to=${second}`)).toMatchObject([200, { changes: copay(23, 24) }]);
    expect(await compare(`from=${second}&to=${first}`)).toMatchObject([200, { changes: copay(24, 23) }]);
    expect(await compare('')).toMatchObject([404, { detail: 'There is no plan with this objectId.' }]);
    expect(await compare(`to=${deleted}`)).toMatchObject([
      404,
      { detail: 'The plan did not exist at revision `to`.' },
    ]);
  });

  test('compares a plan with another one', async () => {
    const { path, objectId, second } = await createAndPatch();
    const other = planNumber(unique());
    const revision = Number((await call('POST', '/v1/plans', { body: other })).headers.get('change-token'));
    const sides = { from: { objectId: other.objectId, revision }, to: { objectId, revision: second } };
    expect(await get(`${path}/difference?with=${other.objectId}`)).toEqual([
      200,
      { ...sides, changes: copay(23, 24), isComplete: true },
    ]);
  });

  test('says what is missing, or contradictory', async () => {
    const plan = planNumber(unique());
    await call('POST', '/v1/plans', { body: plan });
    for (const [query, status, detail] of [
      ['', 404, 'The plan did not exist before this revision.'],
      ['from=1', 404, 'The plan did not exist at revision `from`.'],
      ['to=9007199254740991', 404, 'The plan did not exist at revision `to`.'],
      ['with=unknown', 404, 'There is no plan with the objectId in `with`.'],
      ['with=unknown&from=1', 400, '`with` compares two plans as they are now.'],
      ['with=unknown&to=1', 400, '`with` compares two plans as they are now.'],
      ['from=x', 400, 'Fix the parameters'],
    ] as const) {
      const problem = { detail: expect.stringContaining(detail) };
      expect(await get(`/v1/plans/${plan.objectId}/difference?${query}`)).toMatchObject([status, problem]);
    }
  });
});

describe('undoing a revision', () => {
  const undo = async (path: string, revision: number, headers: Record<string, string> = {}) => {
    const response = await call('POST', `${path}/revisions/${revision}/undo`, { headers });
    return { response, result: [response.status, await response.json()] as const };
  };
  const change = async (path: string, body: object) => {
    const changed = await call('PATCH', path, { headers: { ...merge, 'if-match': '*' }, body });
    return Number(changed.headers.get('change-token'));
  };

  test('takes back its change, and keeps later ones', async () => {
    const { path, second } = await createAndPatch();
    const last = await change(path, { planType: 'later' });
    const headers = { 'if-match': `"${last}"`, 'idempotency-key': unique(), 'change-reason': 'A mistake' };
    const { response, result } = await undo(path, second, headers);
    expect(result).toMatchObject([200, { planCostShares: { copay: 23 }, planType: 'later' }]);
    expect(await get(path)).toEqual(result);
    const undone = Number(response.headers.get('change-token'));
    const stored = await get(`${path}/revisions/${undone}`);
    expect(stored).toMatchObject([200, { operation: 'patch', statedByClient: { reason: 'A mistake' } }]);

    await change(path, { planType: 'even later' });
    const again = await undo(path, second, headers);
    expect([again.response.headers.get('idempotency-replayed'), again.result]).toEqual(['true', result]);
    // With another revision, the key repeats nothing.
    expect(await undo(path, last, headers)).toMatchObject({ result: [412, {}] });
    expect(await undo(path, second, { 'if-match': `"${last}"` })).toMatchObject({ result: [412, {}] });
    expect(await undo(path, second)).toMatchObject({ result: [428, {}] });
  });

  test('lists the places that later revisions have changed, and changes nothing', async () => {
    const { path, second } = await createAndPatch();
    await change(path, { planType: 'later', planCostShares: { copay: 30 } });
    const before = await get(path);
    const errors = [{ pointer: '/planCostShares/copay', detail: 'was 24 at this revision, and is 30 now' }];
    const { result } = await undo(path, second, { 'if-match': '*' });
    expect(result).toMatchObject([409, { type: 'urn:planbase:problem:undo-conflict', errors }]);
    expect(await get(path)).toEqual(before);
  });

  test('brings back a deleted plan, and says how to undo a create', async () => {
    const { path, first, second } = await createAndPatch();
    const before = await get(path);
    const deleted = await remove(path);
    expect((await undo(path, second)).result).toMatchObject([
      404,
      { detail: 'The plan was deleted. Undo its deletion first.' },
    ]);
    expect((await undo(path, deleted)).result).toEqual(before as never);
    expect(await get(path)).toEqual(before);
    for (const [revision, detail] of [
      [deleted, 'The plan has been re-created since this deletion.'],
      [first, 'This revision created the plan. To undo that, delete the plan.'],
    ] as const) {
      expect((await undo(path, revision, { 'if-match': '*' })).result).toMatchObject([409, { detail }]);
    }
  });
});

describe('a plan as of a time', () => {
  const readTime = async (path: string, revision: number): Promise<string> => {
    const [, body] = await get(`${path}/revisions/${revision}`);
    return (body as { at: string }).at;
  };
  const read = async (path: string, asOf: string, headers = {}) => {
    const response = await call('GET', `${path}?asOf=${encodeURIComponent(asOf)}`, { headers });
    const body = await response.text();
    const copay = response.status === 200 ? JSON.parse(body).planCostShares.copay : undefined;
    return [response.status, copay, response.headers.get('etag')];
  };

  test('is the one that was stored, with its ETag', async () => {
    const { path, first, second } = await createAndPatch();
    const [firstAt, secondAt] = [await readTime(path, first), await readTime(path, second)];
    expect(await read(path, firstAt)).toEqual([200, 23, `"${first}"`]);
    expect(await read(path, secondAt)).toEqual([200, 24, `"${second}"`]);
    expect(await read(path, '2999-01-01T00:00:00+01:00')).toEqual([200, 24, `"${second}"`]);
    expect(await read(path, firstAt, { 'if-none-match': `"${first}"` })).toEqual([
      304,
      undefined,
      `"${first}"`,
    ]);
    expect((await read(path, new Date(Date.parse(firstAt) - 1).toISOString()))[0]).toBe(404);

    const headers = { ...merge, 'if-match': `"${first}"` };
    expect((await call('PATCH', path, { headers, body: { planType: 'x' } })).status).toBe(412);
  });

  test('exists until it was deleted', async () => {
    const { path, second } = await createAndPatch();
    const secondAt = await readTime(path, second);
    await Bun.sleep(2);
    const deletedAt = await readTime(path, await remove(path));
    expect(await read(path, secondAt)).toEqual([200, 24, `"${second}"`]);
    expect((await read(path, deletedAt))[0]).toBe(404);
  });

  test.each([
    ['2026-03-01', 400],
    ['2016-12-31T23:59:60Z', 400],
    ['0000-01-01T00:00:00Z', 404],
    ['0896-11-27T23:05:58.9Z', 404],
  ])('with asOf=%s gets the status %d', async (asOf, status) => {
    const { path } = await createAndPatch();
    expect((await read(path, asOf))[0]).toBe(status);
  });
});
