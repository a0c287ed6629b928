import { describe, expect, test } from 'bun:test';
import type { components } from '../../src/routes/generated/types.ts';
import { importAll } from '../support/imports.ts';
import { api, authorize, call, token } from '../support/planbase.ts';
import { type Plan, planNumber, unique } from '../support/plans.ts';

const otherToken = await token({ org: 'other.example' });
const asOther = { authorization: `Bearer ${otherToken}` };

/** Makes a plan of another organization with unused ids. */
const theirs = (): Plan =>
  JSON.parse(JSON.stringify(planNumber(unique())).replaceAll('example.com', 'other.example'));

type Problem = components['schemas']['Problem'];

/** Reads a problem without the id of the request, and removes the ids of the plan from it. */
async function readProblem(response: Response, ...ids: readonly string[]): Promise<[number, Problem]> {
  let text = await response.text();
  for (const id of ids) text = text.replaceAll(id, '<id>');
  const { instance: _, ...problem } = JSON.parse(text) as Problem & { readonly instance: string };
  return [response.status, problem];
}

describe("another organization's objectIds", () => {
  test('give the same conflict for a plan and for an object of a plan', async () => {
    const ours = planNumber(unique());
    expect((await call('POST', '/v1/plans', { body: ours })).status).toBe(201);
    const [service] = ours.linkedPlanServices;
    const id = ours.objectId;

    const expected = [409, { errors: [{ pointer: '/objectId', detail: 'is already in use' }] }] as const;
    const asPlan = { ...theirs(), objectId: id };
    const post = await readProblem(await call('POST', '/v1/plans', { body: asPlan, headers: asOther }), id);
    expect(post).toMatchObject(expected as never);
    expect(post[1]).not.toHaveProperty('owner');
    expect(post[1].type).toBe('urn:planbase:problem:object-owned');
    const headers = { ...asOther, 'if-none-match': '*' };
    expect(await readProblem(await call('PUT', `/v1/plans/${id}`, { body: asPlan, headers }), id)).toEqual(
      post,
    );
    const child = service?.objectId ?? '';
    const asChild = { ...theirs(), objectId: child };
    const posted = await call('POST', '/v1/plans', { body: asChild, headers: asOther });
    expect(await readProblem(posted, child)).toEqual(post);

    for (const used of [id, child]) {
      const inside = theirs();
      inside.planCostShares.objectId = used;
      const rejected = await readProblem(
        await call('POST', '/v1/plans', { body: inside, headers: asOther }),
        used,
      );
      const errors = [{ pointer: '/planCostShares/objectId', detail: 'is already in use' }];
      expect(rejected).toEqual([409, { ...post[1], errors }]);
    }
    const [line] = await importAll(`${api}/v1/imports`, otherToken, JSON.stringify(asPlan));
    expect(line).toMatchObject({ status: 409, problem: { type: post[1].type } });
  });

  test('do not exist for any other operation', async () => {
    const ours = planNumber(unique());
    const created = await call('POST', '/v1/plans', { body: ours });
    const [free, own] = [theirs(), theirs()];
    expect((await call('POST', '/v1/plans', { body: own, headers: asOther })).status).toBe(201);
    const etag = created.headers.get('etag') ?? '';
    for (const [method, path, body] of [
      ['GET', '/v1/plans/:id'],
      ['GET', '/v1/objects/:id'],
      ['GET', '/v1/plans/:id/indexing'],
      ['GET', '/v1/plans/:id?asOf=2999-01-01T00:00:00Z'],
      ['GET', '/v1/plans/:id/difference'],
      ['GET', '/v1/plans/:id/findings'],
      ['GET', `/v1/plans/:id/difference?to=${created.headers.get('change-token')}`],
      ['GET', `/v1/plans/${own.objectId}/difference?with=:id`],
      ['POST', `/v1/plans/:id/revisions/${created.headers.get('change-token')}/undo`],
      ['DELETE', '/v1/plans/:id'],
      ['PATCH', '/v1/plans/:id', () => ({ planType: 'x' })],
      ['PUT', '/v1/plans/:id', (objectId: string) => ({ ...free, objectId })],
    ] as const) {
      const send = async (id: string) => {
        const headers = { ...asOther, 'if-match': etag };
        const request = { headers, ...(body && { body: body(id) }) };
        return readProblem(await call(method, path.replace(':id', id), request), id);
      };
      const answer = await send(ours.objectId);
      expect(answer[0]).toBe(404);
      expect(answer).toEqual(await send(free.objectId));
    }
  });
});

test.each([
  ['PUT', 'invalid-body'],
  ['PATCH', 'invalid-result'],
])('%s moves no plan to another organization, even for an administrator', async (method, code) => {
  const plan = planNumber(unique());
  expect((await call('POST', '/v1/plans', { body: plan })).status).toBe(201);
  const body = JSON.stringify(plan).replaceAll('example.com', 'other.example');
  const move = async (scope: string) => {
    const headers = { 'if-match': '*', ...(await authorize({ scope })) };
    return (await call(method, `/v1/plans/${plan.objectId}`, { body, headers })).json();
  };
  expect(await move('plans:write')).toMatchObject({ status: 403, type: 'urn:planbase:problem:foreign-org' });
  expect(await move('plans:write plans:admin')).toMatchObject({
    type: `urn:planbase:problem:${code}`,
    errors: [{ pointer: '/_org', detail: 'cannot be changed' }],
  });
});
