import { describe, expect, test } from 'bun:test';
import type { components } from '../../src/routes/generated/types.ts';
import { importAll } from '../support/imports.ts';
import { api, call, token } from '../support/planbase.ts';
import { planNumber, unique } from '../support/plans.ts';

const bearer = await token();

type Problem = components['schemas']['Problem'];

async function post(body: unknown, headers: Record<string, string> = {}): Promise<Problem> {
  // `Problem` in the contract.
  return (await (await call('POST', '/v1/plans', { body, headers })).json()) as Problem;
}

describe('a rejected plan', () => {
  test('returns the errors of its schema and of its tree together', async () => {
    const plan = planNumber(unique());
    plan.planCostShares._org = 'other.example';
    const [first, second] = plan.linkedPlanServices;
    if (first === undefined || second === undefined) throw new Error('the fixture has two services');
    second.objectId = first.objectId;
    const body = { ...plan, creationDate: '02-30-2017' };
    const expected = [
      { pointer: '/creationDate', detail: 'is a date that does not exist' },
      { pointer: '/planCostShares/_org', detail: 'must equal the _org of the plan' },
      { pointer: '/linkedPlanServices/1/objectId', detail: 'is already used by /linkedPlanServices/0' },
    ];
    expect(await post(body)).toMatchObject({ status: 422, errors: expected });
    const put = await call('PUT', `/v1/plans/${unique()}`, { body, headers: { 'if-none-match': '*' } });
    const [schema, ...tree] = expected;
    const errors = [schema, { pointer: '/objectId', detail: 'must equal the objectId in the path' }, ...tree];
    expect([put.status, await put.json()]).toMatchObject([422, { errors }]);

    const [line] = await importAll(`${api}/v1/imports`, bearer, JSON.stringify(body));
    expect(line).toMatchObject({ status: 422, problem: { errors: expected } });

    const valid = planNumber(unique());
    expect((await call('POST', '/v1/plans', { body: valid })).status).toBe(201);
    const patch = { planCostShares: { _org: 'other.example', copay: -1 } };
    const headers = { 'if-match': '*' };
    const patched = await call('PATCH', `/v1/plans/${valid.objectId}`, { body: patch, headers });
    expect(await patched.json()).toMatchObject({
      status: 422,
      errors: [
        { pointer: '/planCostShares/copay', detail: 'must be >= 0' },
        { pointer: '/planCostShares/_org', detail: 'must equal the _org of the plan' },
      ],
    });
  });

  test('can be checked without writing it', async () => {
    const plan = planNumber(unique());
    const check = (body: object) => call('POST', '/v1/plans?isDryRun=true', { body });
    const valid = await check(plan);
    expect([valid.status, await valid.json()]).toEqual([200, plan]);
    expect((await call('GET', `/v1/plans/${plan.objectId}`)).status).toBe(404);
    expect((await check({ ...plan, planYear: 26 })).status).toBe(422);
    const foreign = JSON.parse(JSON.stringify(plan).replaceAll('example.com', 'other.example'));
    expect((await check(foreign)).status).toBe(403);
  });

  test('that results from a patch gets a hint at what the patch probably meant', async () => {
    const plan = planNumber(unique());
    expect((await call('POST', '/v1/plans', { body: plan })).status).toBe(201);
    const patch = async (type: string, body: object) => {
      const headers = { 'if-match': '*', 'content-type': type };
      const patched = await call('PATCH', `/v1/plans/${plan.objectId}`, { body, headers });
      return (await patched.json()) as Problem;
    };
    const lists = { linkedPlanServices: [{ objectId: unique(), planserviceCostShares: { copay: 3 } }] };
    const { errors } = await patch('application/json', lists);
    const detail = 'is treated as new, because the plan has no object with this objectId';
    expect(errors?.[0]).toEqual({ pointer: '/linkedPlanServices/2', detail });
    expect((await patch('application/merge-patch+json', lists)).detail).toContain('as application/json');
    const unnamed = await patch('application/json', { benefits: [{ code: 'specialist', copay: 45 }] });
    expect(unnamed.errors?.[0]?.detail).toBe(
      'is treated as new, because it has no objectId, and no stored object has its code or name',
    );
    for (const type of ['application/json', 'application/merge-patch+json'])
      expect((await patch(type, plan.linkedPlanServices[0])).detail).toEndWith(
        '{"linkedPlanServices":[{…}]}.',
      );
    const [{ objectId }] = plan.linkedPlanServices;
    const removal = { linkedPlanServices: [{ objectId, planserviceCostShares: { drugDeductible: null } }] };
    for (const type of ['application/json', 'application/merge-patch+json'])
      expect((await patch(type, removal)).detail).toEndWith('as application/json-patch+json.');
  });

  test('has one error if a patch changes the organization', async () => {
    const plan = planNumber(unique());
    expect((await call('POST', '/v1/plans', { body: plan })).status).toBe(201);
    const patch = { body: { _org: 'other.example' }, headers: { 'if-match': '*' } };
    const patched = await call('PATCH', `/v1/plans/${plan.objectId}`, patch);
    const errors = [{ pointer: '/_org', detail: 'cannot be changed' }];
    expect(((await patched.json()) as Problem).errors).toEqual(errors);
  });

  test('describes patterns in words', async () => {
    const plan = { ...planNumber(unique()), objectId: 'a\u0000b', planType: '\u0007' };
    const { errors } = await post(plan);
    expect(errors?.map(({ pointer, detail }) => `${pointer} ${detail}`)).toEqual([
      '/objectId must not contain control characters, unpaired surrogates or U+FFFD, and must not be . or ..',
      '/planType must not contain control characters or unpaired surrogates',
    ]);
    const response = await call('GET', '/v1/plans/x', { headers: { 'change-token': 'the first' } });
    expect(await response.json()).toMatchObject({
      errors: [{ pointer: 'change-token', detail: 'must be 1 to 2048 letters, digits or . _ ~ -' }],
    });
  });

  test('of another organization reports the organization of the token', async () => {
    const authorization = `Bearer ${await token({ org: 'other.example' })}`;
    const { status, detail } = await post(planNumber(unique()), { authorization });
    expect([status, detail]).toEqual([403, expect.stringContaining('the organization "other.example"')]);
  });
});

test('an import with pretty-printed JSON or a list explains the format', async () => {
  const pretty = JSON.stringify(planNumber(unique()), null, 2);
  const answers = await importAll(`${api}/v1/imports`, bearer, pretty);
  expect(answers.length).toBe(pretty.split('\n').length);
  for (const { status } of answers) expect([400, 422]).toContain(status);
  expect(answers[0]).toMatchObject({
    status: 400,
    problem: {
      detail:
        'The line is not valid JSON (RFC 8259): at column 2, a closing } is missing. ' +
        'Write each plan on a single line.',
    },
  });
  const [list] = await importAll(`${api}/v1/imports`, bearer, JSON.stringify([planNumber(unique())]));
  expect(list).toMatchObject({
    status: 422,
    problem: { detail: expect.stringContaining('its own line') },
  });
});
