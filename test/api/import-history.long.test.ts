import { expect, test } from 'bun:test';
import { join } from 'node:path';
import { readStated } from '../../files/plans/convert.fixture.ts';
import { decide } from '../../files/plans/decide.ts';
import { FilesApi, SinglePlans } from '../../web/ui/worker/api.ts';
import { makeFolder } from '../support/at-end.ts';
import { readEnd } from '../support/command.ts';
import { startPlanbase, waitMs } from '../support/own-planbase.ts';
import { call, token, until } from '../support/planbase.ts';

const { roles } = await startPlanbase();
const base = roles.api.url;
const [me, colleague] = await Promise.all([token({ subject: 'me' }), token({ subject: 'colleague' })]);
const path = '/v1/plans/example.com:P:2026';
const file = join(makeFolder(), 'plans.csv');

async function importTable(text: string, ...options: string[]) {
  await Bun.write(file, text);
  const line = [process.execPath, 'cli/main.ts', 'import', file, ...options, '--url', base, '--token', me];
  return readEnd(Bun.spawn(line, { stdio: ['ignore', 'pipe', 'pipe'] }));
}

async function change(bearer: string, body: object): Promise<string> {
  const headers = { authorization: `Bearer ${bearer}`, 'if-match': '*' };
  const response = await call('PATCH', path, { base, headers, body });
  expect(response.status).toBe(200);
  return response.headers.get('change-token');
}

test("neither the page nor the command reverts a colleague's change while the history lags", async () => {
  await importTable(
    'plan,planYear,planType,validFrom,deductible,benefit,covered,copay\nP,2026,PPO,2026-01-01,500,Visit,yes,30',
  );
  const revision = (await call('GET', path, { base })).headers.get('etag').replaceAll('"', '');
  const headers = { 'change-token': await change(me, { planName: 'First' }) };
  await until(
    'the history is current',
    waitMs,
    async () => (await call('GET', `${path}/revisions`, { base, headers })).ok,
  );
  await roles['history-consumer'].stop();
  await change(colleague, { planCostShares: { deductible: 750 } });
  await change(me, { planName: 'Second' });

  const edited = `plan,planYear,deductible,benefit,copay,revision\nP,2026,500,Visit,35,r${revision}`;
  const expected = { planCostShares: { deductible: 750 }, benefits: [{ copay: 35 }] };
  const [stated] = await readStated([new File([edited], 'plans.csv')]);
  const stored = new SinglePlans(new FilesApi({ url: base }, async () => me), 'example.com');
  const { plan } = await decide(stated, stored, { subject: 'me', overwrites: false, removesMissing: false });
  expect(plan).toMatchObject(expected);

  expect((await importTable(edited, '--replace')).errors).toContain('Deductible stays $750');
  expect(await (await call('GET', path, { base })).json()).toMatchObject(expected);
}, 240_000);
