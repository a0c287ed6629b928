import { describe, expect, test } from 'bun:test';
import { Dialogue, importAll, planLine, shortAnswer } from '../support/imports.ts';
import { api, call, token, until } from '../support/planbase.ts';
import { planNumber, unique } from '../support/plans.ts';

const bearer = await token();
const keep = `${api}/v1/imports`;
const replace = `${keep}?existing=replace`;

describe('importing', () => {
  test('returns a result for every line in order, including invalid ones', async () => {
    const [a, b, c] = [unique(), unique(), unique()];
    const differs = { ...planNumber(a), planType: 'another' };
    const conflicting = planNumber(c);
    conflicting.planCostShares.objectId = planNumber(a).planCostShares.objectId;
    const duplicated = planNumber(c);
    duplicated.planCostShares.objectId = duplicated.objectId;
    const lines = [
      `${planLine(a)}\r`,
      '',
      '{"cut',
      planLine(a),
      JSON.stringify(differs),
      Uint8Array.of(0x22, 0xff, 0x22),
      `{"long":"${'x'.repeat(1_048_576)}"}`,
      '{"objectId":"x"}',
      JSON.stringify(duplicated),
      JSON.stringify(conflicting),
      planLine(unique()).replaceAll('example.com', 'other.example'),
      planLine('surrogate').replace('inNetwork', '\\ud800'),
      '['.repeat(65) + ']'.repeat(65),
      'null',
      planLine(b),
    ];
    const body = Buffer.concat(lines.flatMap((line) => [Buffer.from(line), Buffer.from('\n')]));
    const answers = await importAll(keep, bearer, body);
    expect(answers.map(shortAnswer)).toEqual([
      '1 201 created',
      '3 400 malformed-body',
      '4 200 unchanged',
      '5 409 already-exists',
      '6 400 malformed-body',
      '7 413 body-too-large',
      '8 422 invalid-body',
      '9 422 invalid-body',
      '10 409 object-owned',
      '11 403 foreign-org',
      '12 422 invalid-body',
      '13 400 malformed-body',
      '14 422 invalid-body',
      '15 201 created',
    ]);
    expect(answers[2]?.etag).toBe(answers[0]?.etag ?? '');
    expect(answers[3]?.objectId).toBe(differs.objectId);
    expect(answers[7]?.problem?.errors).toEqual([
      expect.objectContaining({ pointer: '/planCostShares/objectId' }),
    ]);
    const read = await call('GET', `/v1/plans/${planNumber(b).objectId}`);
    expect(read.headers.get('etag')).toBe(answers[13]?.etag ?? '');
    expect(await read.json()).toEqual(planNumber(b));
  });

  test('with existing=replace writes only plans that differ', async () => {
    const [a, b] = [unique(), unique()];
    const changed = JSON.stringify({ ...planNumber(a), planType: 'another' });
    const answers = async (lines: readonly string[], by = bearer) =>
      (await importAll(replace, by, lines.join('\n'))).map(shortAnswer);
    expect(await answers([planLine(a), planLine(b)])).toEqual(['1 201 created', '2 201 created']);
    expect(await answers([changed, planLine(b)])).toEqual(['1 200 replaced', '2 200 unchanged']);
    // With another `_org`, it is another plan.
    const moved = planLine(a).replaceAll('example.com', 'other.example');
    const admin = await token({ scope: 'plans:write plans:admin' });
    expect(await answers([moved], admin)).toEqual(['1 201 created']);
    expect(await answers([moved], await token({ org: 'other.example' }))).toEqual(['1 200 unchanged']);
    const read = await call('GET', `/v1/plans/${planNumber(a).objectId}`);
    expect(await read.json()).toEqual(JSON.parse(changed));
  });

  test('writes the lines of one plan in their order', async () => {
    const [a, b] = [planNumber(unique()), planNumber(unique())];
    const lines = [
      a,
      { revision: 0, plan: { ...a, planType: 'another' } },
      { revision: 0, plan: b, surplus: 1 },
      { revision: 0, plan: b },
    ];
    const answers = await importAll(replace, bearer, lines.map((line) => JSON.stringify(line)).join('\n'));
    expect(answers.map(shortAnswer)).toEqual([
      '1 201 created',
      '2 409 already-exists',
      '3 422 invalid-body',
      '4 201 created',
    ]);
  });

  test('with hasToken=true ends with a token with which searches find all of its writes', async () => {
    const planType = unique();
    const [deleted, equal, ...plans] = Array.from({ length: 100 }, () => ({
      ...planNumber(unique()),
      planType,
    }));
    const [first, second] = await Promise.all(
      [deleted, equal].map((body) => call('POST', '/v1/plans', { body })),
    );
    const revision = Number(first?.headers.get('change-token'));
    expect(second?.status).toBe(201);
    const lines = [...plans, equal, { revision, delete: deleted?.objectId }, {}];
    const text = lines.map((line) => JSON.stringify(line)).join('\n');
    const answers = await importAll(`${keep}?hasToken=true`, bearer, text);
    const { token: changeToken = '' } = answers.pop() as unknown as { token?: string };
    expect(answers.slice(-3).map(shortAnswer)).toEqual([
      '99 200 unchanged',
      '100 204 deleted',
      '101 422 invalid-body',
    ]);
    const headers = { 'change-token': changeToken };
    let found: Response | undefined;
    await until('the search is answered', 60_000, async () => {
      found = await call('GET', `/v1/plans?planType=${planType}&include=total`, { headers });
      return found.status !== 503;
    });
    expect(await found?.json()).toMatchObject({ total: 99 });
    // Equal plans count too, whichever is last: they may not be searchable yet.
    const repeated = [plans[0], equal].map((line) => JSON.stringify(line)).join('\n');
    const again: unknown[] = await importAll(`${keep}?hasToken=true`, bearer, repeated);
    expect(again.at(-1)).toEqual({ token: JSON.parse(answers[0]?.etag ?? '') });
  });

  test('returns the result of a line before the next one is sent', async () => {
    const dialogue = new Dialogue(keep, bearer, planLine(unique()));
    expect(shortAnswer(await dialogue.answer())).toBe('1 201 created');
    dialogue.send(planLine(unique()));
    expect(shortAnswer(await dialogue.answer())).toBe('2 201 created');
    dialogue.end();
    expect(await dialogue.answer()).toBeUndefined();
  });
});
