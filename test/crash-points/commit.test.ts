import { expect, test } from 'bun:test';
import { Bank, bankOrg } from '../../workshop/chaos/bank.ts';
import { newPlan, startPlanbase, waitMs } from '../support/own-planbase.ts';
import { call, token, until } from '../support/planbase.ts';
import { isStopped } from '../support/role.ts';

const planbase = await startPlanbase();
const { url: base } = planbase.roles.api;

// `test/durability` kills an API process after this step.
test('an API process that was frozen does not commit after the deadline', async () => {
  const plan = newPlan();
  const victim = await planbase.start('api', {
    FAILPOINT: 'freeze before commit',
    COMMIT_DEADLINE_MS: '1000',
  });
  const sent = call('POST', '/v1/plans', { body: plan, base: victim.url });
  await until('the process is frozen', waitMs, async () => isStopped(victim.pid));
  await Bun.sleep(1_500);
  victim.signal('SIGCONT');
  expect((await sent).status).toBe(503);
  expect((await call('GET', `/v1/plans/${plan.objectId}`, { base })).status).toBe(404);
});

test('transfers between plans keep their total when API processes die or freeze around transactions', async () => {
  const api = { url: base, token: await token({ org: bankOrg }) };
  const bank = new Bank({ listApis: () => [api], store: planbase.redis.store, backupEveryMs: 50, seed: 1 });
  const stop = new AbortController();
  const running = bank.run(stop.signal);
  const untilMoved = (from = bank.counts.moves) =>
    until('amounts move', waitMs, async () => bank.counts.moves > from + 5);
  await untilMoved();
  for (const fault of ['kill before', 'kill after', 'freeze before', 'freeze after']) {
    const victim = await planbase.start('api', { FAILPOINT: `${fault} commit` });
    api.url = victim.url;
    if (fault.startsWith('kill')) await victim.exited;
    else await until('the process is frozen', waitMs, async () => isStopped(victim.pid));
    api.url = base;
    await untilMoved();
    victim.signal('SIGCONT');
    await victim.stop();
  }
  stop.abort();
  await running;
  expect(await bank.audit()).toEqual([]);
  await planbase.expectConsistent();
});
