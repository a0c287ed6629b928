import { afterAll, expect, test } from 'bun:test';
import { Names } from '../../src/names.ts';
import { runCommand } from '../support/command.ts';
import { deleteIndices, send } from '../support/indices.ts';
import { newPlan, startPlanbase, waitMs } from '../support/own-planbase.ts';
import { admin } from '../support/pipeline.ts';
import { call, until } from '../support/planbase.ts';
import { startRedis } from '../support/redis.ts';
import type { OwnRole, Role } from '../support/role.ts';

const planbase = await startPlanbase();
const other = await startRedis();
/** The prefix of the first installation is also a prefix of these names. */
const second = new Names(`${planbase.names.scope}-plans`);
// The last hook, because a running consumer would create the indices again.
afterAll(() => deleteIndices(`${second.scope}-*`));
const { names } = planbase;
const roles: readonly Role[] = ['api', 'relay', 'search-consumer', 'history-consumer'];

async function untilNotReady({ url }: OwnRole, reason: string): Promise<void> {
  await until(`the process is not ready: ${reason}`, waitMs, async () => {
    const response = await fetch(`${url}/readyz`);
    // The health of a role, or a problem of the API.
    const { detail = '' } = (await response.json()) as { detail?: string };
    return response.status === 503 && detail.startsWith(reason);
  });
}

test('processes with the wrong Redis report it and change nothing', async () => {
  const plan = newPlan();
  expect((await planbase.create(plan)).status).toBe(201);
  await planbase.expectProjected([plan]);
  const readIndices = () => send('GET', `/${names.scope}-*?expand_wildcards=all`);
  await until('the new index has its copies', waitMs, async () => {
    return !JSON.stringify(await readIndices()).includes('isFilling');
  });
  const before = await readIndices();
  const env = { REDIS_URL: other.url };
  const started = roles.map((role) => planbase.launch(role, env));
  const { url: base = '' } = started[0] ?? {};
  for (const each of started) {
    await untilNotReady(each, 'This Redis is empty, but Elasticsearch has the index');
    // Log lines are buffered.
    await until('the reason is in the log', waitMs, async () =>
      each.log().some(({ msg }) => msg === 'store identity mismatch, not ready'),
    );
  }
  expect((await call('POST', '/v1/plans', { base, body: newPlan() })).status).toBe(503);
  const pipeline = await call('GET', '/v1/pipeline', { base, headers: admin });
  expect(await pipeline.json()).toMatchObject({ store: { refusal: expect.stringContaining('REDIS_URL') } });

  // The processes also refuse a Redis that holds another store.
  await other.store.redis.hset(names.state, 'store', 'another');
  for (const each of started)
    await untilNotReady(each, 'This Redis has the store another, but Elasticsearch has');
  const { code, lines } = await runCommand(['audit'], { ...planbase.settings, ...env });
  expect([code, lines.join('\n')]).toEqual([1, expect.stringContaining('belongs to the store')]);
  expect(await readIndices()).toEqual(before);
  await Promise.all(started.map((each) => each.stop()));
  // Processes with the right Redis continue.
  const next = newPlan();
  expect((await planbase.create(next)).status).toBe(201);
  await planbase.expectProjected([next]);
});

test('two installations can share engines', async () => {
  const env = { NAME_PREFIX: second.scope };
  const [api] = await Promise.all(roles.map((role) => planbase.start(role, env)));
  const bases = [planbase.roles.api.url, api?.url ?? ''];
  const plan = newPlan();
  const path = `/v1/plans/${plan.objectId}`;
  for (const [i, base] of bases.entries()) {
    const own = { ...plan, planType: `type ${i}` };
    const created = await call('POST', '/v1/plans', { base, body: own, headers: { prefer: 'wait=30' } });
    expect([created.status, created.headers.get('indexing-state')]).toEqual([201, 'searchable']);
  }
  for (const [i, base] of bases.entries()) {
    const listed = await call('GET', `/v1/plans?planType=${encodeURIComponent(`type ${i}`)}`, { base });
    expect(await listed.json()).toMatchObject({ items: [{ objectId: plan.objectId }] });
    expect(await (await call('GET', path, { base })).json()).toMatchObject({ planType: `type ${i}` });
  }
  // A deletion in one installation does not affect the other.
  const deleted = await call('DELETE', path, { base: bases[1] ?? '', headers: { 'if-match': '*' } });
  expect(deleted.status).toBe(204);
  await planbase.expectProjected([plan]);
});
