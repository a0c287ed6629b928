/** The command and the typed client, with plans that leave out what the server can supply. */
import { afterAll, expect, test } from 'bun:test';
import { join } from 'node:path';
import { connect } from '../../packages/planbase-client/index.ts';
import { makeFolder } from '../support/at-end.ts';
import { benefit, brief, toIds } from '../support/brief.ts';
import { api, call, token } from '../support/planbase.ts';
import { unique } from '../support/plans.ts';
import { planbase } from '../support/start-cli.ts';

const folder = makeFolder();
const org = `${unique()}.example`;
const bearer = await token({ org });
const client = connect({ url: api, auth: bearer });
const { plans } = client;
const creationDate = '2020-02-02';

const used = [];
function newId() {
  used.push(unique());
  return used.at(-1);
}
const headers = { authorization: `Bearer ${bearer}`, 'if-match': '*' };
afterAll(() => Promise.all(used.map((id) => call('DELETE', `/v1/plans/${id}`, { headers }))));

async function importPlans(content, ...flags) {
  await Bun.write(join(folder, 'plans.json'), JSON.stringify(content));
  return await planbase(folder, ['import', 'plans.json', ...flags, '--url', api, '--token', bearer]);
}

/** Stores a plan whose date and benefit's ID differ from those that the server would supply. */
async function storePlan(more = {}) {
  const id = newId();
  const benefits = [benefit('a', { objectId: `${id}-mine` })];
  const stored = await plans.create(brief(id, { ...more, creationDate, benefits }));
  return { id, stored, same: brief(id, { ...more, benefits: [benefit('a')] }) };
}

test('an import finds a brief plan equal to the stored one, and creates a new one', async () => {
  const [{ id, stored, same }, added] = [await storePlan(), brief(newId(), { state: 'TX', planYear: 2027 })];
  const dryRun = await importPlans([same, added], '--dry-run');
  expect(dryRun).toMatchObject({ code: 0, output: expect.stringMatching(/1 new +0 changed .* 1 unchanged/) });
  for (const flags of [[], ['--replace']]) expect((await importPlans([same, added], ...flags)).code).toBe(0);
  expect(await plans.get(id)).toEqual(stored);
  expect((await plans.get(added.objectId)).plan._org).toBe(org);
});

test('a dry run shows only what a brief plan states differently, and names a fault', async () => {
  const { id, same } = await storePlan();
  const changed = { ...same, planType: 'PPO' };
  const { code, output } = await importPlans([changed, brief(newId(), { planType: '' })], '--dry-run');
  expect(code).toBe(1);
  expect(output.split('\n').slice(0, 3)).toEqual([
    `changed  ${id}`,
    expect.stringMatching(/HMO.*PPO/),
    expect.stringMatching(/^invalid .*\/planType/),
  ]);
});

test('brief plans can be a whole market', async () => {
  const rates = [{ ratingArea: 10, counties: ['48201'], prices: { 21: 400 } }];
  const market = { state: 'TX', planYear: 2026, market: 'Individual', metalLevel: 'Silver', premiums: rates };
  const { id, same } = await storePlan(market);
  expect((await importPlans([same], '--whole-market')).code).toBe(0);
  const declared = await call('GET', '/v1/markets/TX/2026', {
    headers: { authorization: headers.authorization },
  });
  expect(await declared.text()).toContain(id);
  await call('PATCH', '/v1/markets/TX/2026', { headers, body: { benchmarkPlans: [] } });
});

test("only a brief plan that differs withdraws the sources of its organization's market", async () => {
  const { same } = await storePlan({ state: 'WY', planYear: 2027 });
  const path = '/v1/markets/WY/2027';
  const sources = [{ source: { publisher: 'CMS', landscape: 'unchecked' } }];
  await call('PATCH', path, { headers, body: { sources } });
  const readMarket = async () =>
    (await call('GET', path, { headers: { authorization: headers.authorization } })).json();
  await importPlans([same], '--replace');
  expect((await readMarket()).sources).toEqual(sources);
  await importPlans([{ ...same, planType: 'PPO' }], '--replace');
  expect((await readMarket()).sources ?? []).toEqual([]);
});

test('the typed client returns the whole plan for a brief one', async () => {
  const { id, stored, same } = await storePlan();
  expect(stored).toEqual(await plans.get(id));
  const updated = await plans.update(id, () => ({ ...same, benefits: [benefit('b'), benefit('a')] }));
  expect(toIds(updated.plan.benefits)).toEqual([`${id}:b`, `${id}-mine`]);
  await client.transact([{ action: 'put', objectId: id, revision: updated.revision, plan: same }]);
  expect((await plans.get(id)).plan).toEqual(stored.plan);
});
