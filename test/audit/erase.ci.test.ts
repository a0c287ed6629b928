import { expect, test } from 'bun:test';
import { readGapWarning } from '../../src/client/change-sets/describe.ts';
import { trim } from '../../src/store/indexing/changes.ts';
import { startPlanbase } from '../support/own-planbase.ts';
import { call, elasticsearch } from '../support/planbase.ts';
import { openOrg, put, remove, undo } from '../support/transactions.ts';

const planbase = await startPlanbase();
const { run, names } = planbase;
const { url } = planbase.roles.api;
const neighbor = await openOrg(url);

async function trimStream() {
  await neighbor.transact([put(neighbor.newPlan())]);
  await planbase.untilAnnounced();
  await planbase.untilAtRest();
  await trim(planbase.redis.store, 0, Number.MAX_SAFE_INTEGER);
}

test('erases only what has left the stream, keeps existing plans, and brings no deleted one back', async () => {
  const { org, authorized, transact, get, newPlan } = await openOrg(url);
  const [kept, deleted] = [newPlan(), newPlan()];
  const created = (await transact([put(kept), put(deleted)])).items;
  const [edited] = (
    await transact([put({ ...kept, planType: 'HMO' }, created[0].revision), remove(created[1])])
  ).items;
  const listed = async () => (await get('/v1/revisions', { 'change-token': `${edited.revision}` })).items;
  expect(await run('erase', '--org', org, '--write')).toMatchObject({
    code: 1,
    lines: expect.arrayContaining([expect.stringContaining('not erased: 3 revisions')]),
  });
  await trimStream();
  expect((await run('erase', '--org', org)).lines[0]).toContain('Would erase 3 revisions');
  expect(await listed()).toHaveLength(4);
  const send = (method, path) => call(method, path, { base: url, headers: authorized });
  expect(await readGapWarning(send, await listed())).toEqual([]);

  expect((await run('erase', '--plan', deleted.objectId, '--write')).lines[0]).toContain(
    'Erased 2 revisions',
  );
  expect((await run('erase', '--org', org, '--write')).code).toBe(0);
  expect(await listed()).toMatchObject([{ revision: edited.revision }]);
  expect((await readGapWarning(send, await listed()))[0]).toContain('may be missing');
  expect(await get('/v1/change-sets')).not.toHaveProperty('gapAt');
  expect((await transact([undo(edited)])).status).toBe(404);
  expect((await neighbor.get('/v1/revisions')).items).toHaveLength(1);
  expect((await run('recover')).lines[0]).toContain('No plans are lost');
  await planbase.expectConsistent();
});

test('retention keeps what was in effect at the cutoff, across pages, and reports a refusal', async () => {
  const revisions = [
    ...Array.from({ length: 1_001 }, () => ['busy', 'replace', 100]),
    ['busy', 'replace', 10],
    ['gone', 'create', 100],
    ['gone', 'delete', 50],
    ['late', 'create', 100],
    ['late', 'delete', 10],
  ];
  const lines = revisions.flatMap(([plan, operation, days], at) => [
    { create: { _id: `${at + 1}`, routing: plan } },
    { plan, operation, revision: at + 1, org: 'old', at: Date.now() - days * 86_400_000 },
  ]);
  const ask = (method, path, body?) =>
    fetch(`${elasticsearch}/${names.history}/${path}`, {
      method,
      body,
      headers: { 'content-type': 'application/json' },
    });
  await ask('POST', '_bulk', `${lines.map((line) => JSON.stringify(line)).join('\n')}\n`);

  await ask('PUT', '_settings', '{"index.blocks.write":true}');
  expect((await run('erase', '--older-than', '30', '--write')).code).toBe(3);
  await ask('PUT', '_settings', '{"index.blocks.write":null}');
  expect((await run('erase', '--older-than', '30', '--write')).code).toBe(0);
  const { hits } = await (await ask('GET', '_search?q=org:old&sort=revision')).json();
  expect(hits.hits.map(({ _id }) => _id)).toEqual(['1001', '1002', '1005', '1006']);
});

test('never erases everything by default', async () => {
  expect((await run('erase', '--write')).code).toBe(2);
  expect((await run('erase', '--older-than', '', '--write')).code).toBe(2);
});
