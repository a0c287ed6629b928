/**
 * A schema, a nightly sync, an editor, search keys, and remembered answers work together, also through a restore and a
 * rebuild. Each test continues with the store of the previous one.
 */
import { expect, test } from 'bun:test';
import { join } from 'node:path';
import { makeFolder } from '../support/at-end.ts';
import { deleteIndices } from '../support/indices.ts';
import { scrape } from '../support/metrics.ts';
import { startPlanbase, waitMs } from '../support/own-planbase.ts';
import { call, token, until } from '../support/planbase.ts';
import { createKey, tryKey } from '../support/search-keys.ts';
import { planbase as runCli } from '../support/start-cli.ts';
import { expectFinished, startRebuild } from './rebuilds.ts';

const planbase = await startPlanbase();
const { roles, names } = planbase;
const folder = makeFolder();
const bearer = await token();
const byEditor = { authorization: `Bearer ${bearer}` };

const send = (method: string, path: string, body?: object, headers: Record<string, string> = byEditor) =>
  call(method, path, { base: roles.api.url, headers, body });

const edit = (code: string, custom: object) =>
  send('PATCH', `/v1/plans/example.com:${code}:2027`, { custom }, { ...byEditor, 'if-match': '*' });

async function storeSchema(maxShare: number, condition = {}): Promise<void> {
  const tier = { type: 'object', properties: { share: { type: 'number', maximum: maxShare } } };
  const plan = { type: 'object', properties: { tiers: { type: 'array', items: tier } } };
  expect((await send('PUT', '/v1/schema', { plan }, { ...byEditor, ...condition })).ok).toBe(true);
}

/** The company's export. Its sheet has no column for `tagline`, which only the editor writes. */
const rows = {
  aspen: { status: 'Active', shares: [0.9, 0.5] },
  birch: { status: 'Active', shares: [0.6] },
  cedar: { status: 'Draft', shares: [0.7] },
};

async function sync() {
  const header =
    'plan,planYear,planType,deductible,custom status (text),custom broker (json),custom tiers (json)';
  const toCell = (value: object) => `"${JSON.stringify(value).replaceAll('"', '""')}"`;
  const lines = Object.entries(rows).map(([code, { status, shares }]) =>
    [code, 2027, 'PPO', 500, status, toCell({ fee: 12 }), toCell(shares.map((share) => ({ share })))].join(),
  );
  await Bun.write(join(folder, 'plans.csv'), `${[header, ...lines].join('\n')}\n`);
  const target = ['--url', roles.api.url, '--token', bearer];
  const { output, errors } = await runCli(folder, ['sync', 'plans.csv', '--source', 'catalog', ...target]);
  return { ...JSON.parse(output), errors };
}

const search = ({ secret }) =>
  send('POST', '/v1/elastic/plans/_search', { sort: ['objectId'] }, { authorization: `ApiKey ${secret}` });

/** A key's holder cannot see which answers are remembered, so this reads the API's count of them. */
async function countRememberedAnswers(): Promise<number> {
  return (await scrape(roles.api.url)).value('planbase_answer_cache_reads_total', { result: 'hit' }) ?? 0;
}

/** Repeats a search until its answer is a remembered one. Each answer must show exactly these `custom`. */
async function expectShown(key, ...expected: object[]): Promise<void> {
  await planbase.untilAtRest();
  const before = await countRememberedAnswers();
  const answers = [];
  await until('an answer is remembered', waitMs, async () => {
    const response = await search(key);
    // After a restore, the index is refilled.
    if (response.status === 503) return false;
    answers.push(await response.json());
    return !response.ok || (await countRememberedAnswers()) > before;
  });
  for (const answer of answers)
    expect(answer.hits?.hits.map(({ _source }) => _source.custom) ?? answer).toEqual(expected);
}

const aspen = { tagline: 'Our favorite', tiers: [{ share: 0.9 }, { share: 0.5 }] };
const birch = { tiers: [{ share: 0.6 }, { share: 0.4 }] };

await storeSchema(1);
expect(await sync()).toMatchObject({ result: 'synced', created: 3 });
const view = {
  plans: { term: { 'custom.status': 'Active' } },
  fields: ['custom.tiers', 'custom.tagline'],
  requestsPerAddress: 10_000,
};
expect((await edit('aspen', { tagline: aspen.tagline })).status).toBe(200);
await planbase.untilAtRest();
const kept = await createKey(byEditor, view, roles.api.url);
const leaked = await createKey(byEditor, view, roles.api.url);

test('a sync keeps an edit, and an old value that a stricter schema refuses in new writes', async () => {
  await expectShown(kept, aspen, { tiers: [{ share: 0.6 }] });
  await storeSchema(0.8, { 'if-match': '*' });
  rows.birch.shares = [0.6, 0.9];
  expect(await sync()).toMatchObject({ result: 'stopped', errors: expect.stringContaining('at most 0.8') });
  rows.birch.shares = [0.6, 0.4];
  expect(await sync()).toMatchObject({ result: 'synced', changed: 1, unchanged: 2 });
  await expectShown(kept, aspen, birch);
});

test('a restore brings back the schema, what was edited, and suspended keys', async () => {
  const backup = join(folder, 'backup');
  await edit('birch', { status: 'Draft' });
  expect((await planbase.run('backup', backup)).code).toBe(0);
  await expectShown(leaked, aspen);
  await send('DELETE', `/v1/search-keys/${leaked.id}`);
  expect((await search(leaked)).status).toBe(401);

  await Promise.all(Object.values(roles).map((role) => role.stop()));
  await planbase.redis.store.redis.flushall();
  await deleteIndices(`${names.plans}-*`, `${names.history}*`);
  expect((await planbase.run('restore', backup)).code).toBe(0);
  await Promise.all(Object.keys(roles).map((role) => planbase.replace(role)));

  await send('DELETE', `/v1/search-keys/${kept.id}/suspension`);
  expect(await tryKey(leaked, roles.api.url)).toContain('suspended');
  await expectShown(kept, aspen);
  expect((await edit('birch', { tiers: [{ share: 0.9 }] })).status).toBe(422);
  expect(await sync()).toMatchObject({ result: 'stopped', errors: expect.stringContaining('stays "Draft"') });
  await edit('birch', { status: 'Active' });
  expect(await sync()).toMatchObject({ result: 'unchanged', unchanged: 3 });
  await expectShown(kept, aspen, birch);
  await planbase.expectConsistent();
});

test('a sync during a rebuild reaches the new index, and ends the remembered answers', async () => {
  await roles['search-consumer'].stop();
  const rebuild = await startRebuild(planbase);
  rows.aspen.shares = [0.9];
  rows.birch.status = 'Draft';
  rows.cedar.status = 'Active';
  expect(await sync()).toMatchObject({ result: 'synced', changed: 3 });
  expect((await search(kept)).status).toBe(200);
  await planbase.replace('search-consumer');
  await expectFinished(planbase, rebuild);
  await expectShown(kept, { ...aspen, tiers: [{ share: 0.9 }] }, { tiers: [{ share: 0.7 }] });
  expect(await sync()).toMatchObject({ result: 'unchanged' });
  await planbase.expectConsistent();
});
