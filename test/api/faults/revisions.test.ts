import { expect, test } from 'bun:test';
import { touch } from '../../../src/store/indexing/projection.ts';
import { importAll, planLine, readLines } from '../../support/imports.ts';
import { startIssuer } from '../../support/issuer.ts';
import { startRedis } from '../../support/redis.ts';
import { startApi } from '../../support/role.ts';
import { toUsualKey } from '../../support/usual-key.ts';

const [redis, issuer] = await Promise.all([startRedis(), startIssuer()]);
const api = await startApi({ REDIS_URL: redis.url, AUTH_ISSUER: issuer.url });
const bearer = await issuer.sign();

const send = (lines: readonly string[], existing: 'keep' | 'replace') =>
  importAll(`${api.url}/v1/imports?existing=${existing}`, bearer, lines.join('\n'));

async function exportAll(): Promise<string[]> {
  const headers = { authorization: `Bearer ${bearer}` };
  return Array.fromAsync(readLines(await fetch(`${api.url}/v1/exports?hasRevisions=true`, { headers })));
}

const edit = (line: string, planType: string) => line.replace('"inNetwork"', JSON.stringify(planType));

test('an edited export overwrites no change that was made since', async () => {
  const names = ['mine', 'changed', 'deleted'];
  await send(names.map(planLine), 'keep');
  const exported = await exportAll();
  const [mine = '', changed = '', deleted = ''] = exported;
  expect(exported.map((line) => JSON.parse(line))).toEqual(
    names.map((name) => ({ revision: expect.any(Number), plan: JSON.parse(planLine(name)) })),
  );

  const colleague = edit(planLine('changed'), 'byColleague');
  await send([colleague], 'replace');
  const { objectId } = JSON.parse(planLine('deleted'));
  const headers = { authorization: `Bearer ${bearer}`, 'if-match': '*' };
  expect((await fetch(`${api.url}/v1/plans/${objectId}`, { method: 'DELETE', headers })).status).toBe(204);

  const edited = [mine, changed, deleted].map((line) => edit(line, 'byMe'));
  const answers = await send([...edited, planLine('another')], 'replace');
  expect(answers.map(({ status, outcome, problem }) => outcome ?? [status, problem?.type])).toEqual([
    'replaced',
    [412, 'urn:planbase:problem:precondition-failed'],
    [412, 'urn:planbase:problem:precondition-failed'],
    'created',
  ]);
  const types = (await exportAll()).map((line) => JSON.parse(line).plan.planType);
  expect(types.toSorted()).toEqual(['byColleague', 'byMe', 'inNetwork']);

  // Sent again after an interruption.
  expect(await send(edited.slice(0, 1), 'replace')).toMatchObject([{ outcome: 'unchanged' }]);
});

test("an import line's revision applies only when replacing, and revision 0 only creates a plan", async () => {
  const [created] = await send([planLine('known')], 'keep');
  const plan = JSON.parse(edit(planLine('known'), 'byMe'));
  const write = async (revision: unknown, existing: 'keep' | 'replace') =>
    (await send([JSON.stringify({ revision, plan })], existing))[0];
  expect(await write(Number(JSON.parse(created?.etag ?? '')), 'keep')).toMatchObject({ status: 409 });
  expect(await write(0, 'replace')).toMatchObject({ status: 409 });
  const errors = [{ pointer: '/revision' }];
  expect(await write('x', 'replace')).toMatchObject({ status: 422, problem: { errors } });
});

test('a line deletes a plan that nobody has changed since', async () => {
  const names = ['left', 'edited', 'gone'];
  const revisions = (await send(names.map(planLine), 'keep')).map(({ etag = '' }) =>
    Number(JSON.parse(etag)),
  );
  await send([edit(planLine('edited'), 'byColleague')], 'replace');
  const ids = names.map((name) => JSON.parse(planLine(name)).objectId);
  const lines = ids.map((id, index) => JSON.stringify({ revision: revisions[index], delete: id }));
  expect(await send(lines, 'keep')).toMatchObject([
    { objectId: ids[0], status: 204, outcome: 'deleted' },
    { objectId: ids[1], status: 412, problem: { type: 'urn:planbase:problem:precondition-failed' } },
    { objectId: ids[2], status: 204, outcome: 'deleted' },
  ]);
  const stored = (await exportAll()).map((line) => JSON.parse(line).plan.objectId);
  expect(ids.filter((id) => stored.includes(id))).toEqual([ids[1]]);
  // Repeats two of the lines, and in between creates a deleted plan again.
  const again = await send([lines[0] ?? '', planLine('gone'), lines[2] ?? ''], 'replace');
  expect(again.map(({ status, outcome }) => outcome ?? status)).toEqual(['unchanged', 'created', 412]);
});

test.each([
  ['without a revision', '/revision', { delete: 'x' }],
  ['with a plan instead of its id', '/delete', { revision: 1, delete: { objectId: 'x' } }],
  ['with a plan, too', '', { revision: 1, delete: 'x', plan: JSON.parse(planLine('x')) }],
  ['within a plan', '/delete', { ...JSON.parse(planLine('x')), delete: true }],
])('a line that deletes is refused %s', async (_, pointer, line) => {
  const [answer] = await send([JSON.stringify(line)], 'replace');
  expect(answer).toMatchObject({
    status: 422,
    problem: { detail: expect.stringContaining('"delete": "OBJECT-ID"') },
  });
  expect(answer?.problem?.errors).toContainEqual(expect.objectContaining({ pointer }));
});

test('a revision that only repeats a plan for the index has the operation "repair"', async () => {
  const [{ objectId: plan = '', etag = '' } = {}] = await send([planLine('repaired')], 'keep');
  const key = toUsualKey(plan, 'example.com');
  expect(await touch(redis.store, { plan: key, revision: etag.slice(1, -1) }, 0)).toBe(true);
  const { revision } = JSON.parse((await exportAll()).at(-1) ?? '');
  const headers = { authorization: `Bearer ${bearer}` };
  const response = await fetch(`${api.url}/v1/plans/${plan}/revisions/${revision}`, { headers });
  expect(await response.json()).toMatchObject({
    operation: 'repair',
    plan: JSON.parse(planLine('repaired')),
  });
});
