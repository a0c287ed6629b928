import { describe, expect, test } from 'bun:test';
import type { components } from '../../src/routes/generated/types.ts';
import { hasQuotes } from '../support/has-quotes.ts';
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
  test('can be used for a plan and for an object of a plan', async () => {
    const ours = planNumber(unique());
    expect((await call('POST', '/v1/plans', { body: ours })).status).toBe(201);
    const [asPlan, inside] = [{ ...theirs(), objectId: ours.objectId }, theirs()];
    inside.planCostShares.objectId = ours.planCostShares.objectId;
    const lines = [asPlan, inside].map((plan) => JSON.stringify(plan)).join('\n');
    expect(await importAll(`${api}/v1/imports`, otherToken, lines)).toMatchObject([
      { status: 201 },
      { status: 201 },
    ]);
    const read = async (headers = {}) =>
      (await call('GET', `/v1/plans/${ours.objectId}`, { headers })).json();
    expect([await read(), await read(asOther)]).toEqual([ours, asPlan]);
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
      ...(hasQuotes ? [['GET', '/v1/plans/:id/findings']] : []),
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
  // A whole plan with another `_org` is another plan, which does not exist.
  ['PUT', { status: 404 }],
  ['PATCH', { status: 422, errors: [{ pointer: '/_org', detail: 'cannot be changed' }] }],
])('%s moves no plan to another organization, even for an administrator', async (method, refusal) => {
  const plan = planNumber(unique());
  expect((await call('POST', '/v1/plans', { body: plan })).status).toBe(201);
  const body = JSON.stringify(plan).replaceAll('example.com', 'other.example');
  const move = async (scope: string) => {
    const headers = { 'if-match': '*', ...(await authorize({ scope })) };
    return (await call(method, `/v1/plans/${plan.objectId}`, { body, headers })).json();
  };
  expect(await move('plans:write')).toMatchObject({ status: 403, type: 'urn:planbase:problem:foreign-org' });
  expect(await move('plans:write plans:admin')).toMatchObject(refusal);
});
