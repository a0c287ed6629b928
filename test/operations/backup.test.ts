import { expect, test } from 'bun:test';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { $ } from 'bun';
import { tree } from '../../src/es/generated/tree.ts';
import { readManifest } from '../../src/maintenance/backup/folder.ts';
import { Names } from '../../src/names.ts';
import { listIds } from '../../src/plan/document/tree.ts';
import { commit } from '../../src/store/commit.ts';
import { makeFolder } from '../support/at-end.ts';
import { runCommand } from '../support/command.ts';
import { expectHistory } from '../support/history.ts';
import { deleteIndices } from '../support/indices.ts';
import type { Entry } from '../support/journal.ts';
import { keepWriting, newPlan, startPlanbase, waitMs, writePoison } from '../support/own-planbase.ts';
import { untilAtRest } from '../support/pipeline.ts';
import { call, elasticsearch, until } from '../support/planbase.ts';
import type { Plan } from '../support/plans.ts';
import type { OwnRole } from '../support/role.ts';
import { put } from '../support/transactions.ts';
import { manage } from '../support/vhost.ts';

// Most changes leave the stream during the tests.
const planbase = await startPlanbase({ STREAM_KEEP_MS: '1500' });
const { names, redis, request, roles, run, settings } = planbase;
const folder = makeFolder();

const pathOf = (plan: { readonly objectId: string }) => `/v1/plans/${encodeURIComponent(plan.objectId)}`;
const stopRoles = () => Promise.all(Object.values(roles).map((role) => role.stop()));

async function startRoles(): Promise<void> {
  for (const role of ['relay', 'search-consumer', 'history-consumer'] as const) await planbase.replace(role);
}

async function succeed(...args: readonly string[]): Promise<readonly string[]> {
  const { code, lines, errors } = await run(...args);
  expect([code, errors]).toEqual([0, expect.not.stringContaining('Error')]);
  return lines;
}

const dropIndices = ({ plans, history }: Names) => deleteIndices(`${plans}-*`, `${history}*`);

/** Checks the text and the entity tag of each plan. */
async function expectPlans(journal: readonly Entry[], { url: base }: OwnRole): Promise<void> {
  for (const [objectId, entries] of Map.groupBy(journal, ({ plan }) => plan)) {
    const { text, revision } = entries.at(-1) ?? {};
    const response = await call('GET', pathOf({ objectId }), { base });
    if (text === null) expect(response.status).toBe(404);
    else expect([response.headers.get('etag'), await response.text()]).toEqual([`"${revision}"`, text]);
  }
}

/** What the restored store must have of a journal. */
async function untilBackup(journal: readonly Entry[]): Promise<Entry[]> {
  const head = Number(await redis.store.redis.hget(names.state, 'head'));
  return journal.filter(({ revision }) => revision <= head);
}

/** Returns the oldest revision in the stream. */
async function readOldest(): Promise<number> {
  const [[id] = ['']] = await redis.store.redis.xrange(names.changes, '-', '+', 'COUNT', 1);
  return Number.parseInt(id, 10);
}

/** The writes that the store has. */
let journal: Entry[] = [];

test('after the loss of all engines, a backup made during writes brings everything back', async () => {
  const keyed = newPlan();
  const key = { 'idempotency-key': crypto.randomUUID() };
  const created = await planbase.create(keyed, key);
  // Only an undo can store a text that contradicts its price. A restore must not drop it either.
  const stale = { ...newPlan(), benefits: [{ name: 'Visit', covered: true, copay: 45, text: '$20' }] };
  await request('POST', '/v1/transactions', { writes: [put(stale)] }, { 'change-set': 'undo-00000000.x' });
  const poison = await writePoison(planbase);
  await until('there is a dead letter', waitMs, async () => (await planbase.deadLetters()).length > 0);
  const letters = await planbase.deadLetters();

  const writing = keepWriting(planbase);
  const first = created.headers.get('change-token');
  const firstsAreGone = async () => (await readOldest()) > Number(first) + 1_000_000;
  await until('the first changes have left the stream', waitMs, firstsAreGone);
  await succeed('backup', folder);
  const readHead = async () => Number(await redis.store.redis.hget(names.state, 'head'));
  const head = await readHead();
  let newer = head;
  await until('there are newer revisions', waitMs, async () => {
    newer = await readHead();
    return newer > head;
  });
  // A backup takes from the history only what the stream no longer has.
  await until('they have left the stream', waitMs, async () => (await readOldest()) > newer);
  await succeed('backup', folder);
  const written = await writing.stop();
  expect((await readdir(folder)).filter((name) => name.startsWith('history-')).length).toBe(2);

  await stopRoles();
  await redis.store.redis.flushall();
  await dropIndices(names);
  await manage('DELETE', `vhosts/${planbase.vhost}`);
  await manage('PUT', `vhosts/${planbase.vhost}`);
  await succeed('restore', folder);
  const kept = await untilBackup(written);
  journal = kept;
  expect(kept.length).toBeGreaterThan(50);

  // Before the other processes start: they drop the changes, which are old by now.
  await planbase.replace('api');
  await expectPlans(kept, roles.api);
  expect(await (await request('GET', pathOf(stale))).json()).toMatchObject(stale);
  const position = await readOldest();
  const feed = await request('GET', `/v1/changes?since=${position}`);
  const { items } = (await feed.json()) as { items: { revision: number }[] };
  const later = kept.map(({ revision }) => revision).filter((revision) => revision > position);
  expect(items.length).toBeGreaterThan(5);
  expect(items.map(({ revision }) => revision)).toEqual(later.toSorted().slice(0, items.length));
  expect((await request('GET', `/v1/changes?since=${first}`)).status).toBe(410);
  const again = await planbase.create(keyed, key);
  expect([again.status, again.headers.get('etag'), again.headers.get('idempotency-replayed')]).toEqual([
    201,
    created.headers.get('etag'),
    'true',
  ]);

  await startRoles();
  // A consumer may have claimed the rejected plan, which has another one then.
  expect(await planbase.deadLetters()).toEqual(expect.arrayContaining(letters));
  await planbase.untilState(poison, 'failed');
  expect((await request('DELETE', pathOf(poison), undefined, { 'if-match': '*' })).status).toBe(204);
  await expectHistory(kept, roles.api.url);
  await planbase.expectConsistent();
});

test('writes after a backup are recovered from the history', async () => {
  const [changed, deleted, created, giver, heir] = Array.from({ length: 5 }, newPlan);
  if (!changed || !deleted || !created || !giver || !heir) throw new Error('unreachable');
  Object.assign(created, { state: 'TX', planYear: 2026, metalLevel: 'Silver' });
  const benchmarkPlans = [{ kind: 'silver', objectIds: [created.objectId] }];
  const declare = () => request('PATCH', '/v1/markets/TX/2026', { benchmarkPlans });
  for (const plan of [changed, deleted, giver]) await planbase.create(plan);
  await succeed('backup', folder);
  const replace = (plan: Plan) => request('PUT', pathOf(plan), plan, { 'if-match': '*' });
  await replace({ ...changed, planType: 'changed after the backup' });
  await request('DELETE', pathOf(deleted), undefined, { 'if-match': '*' });
  await planbase.create(created);
  await declare();
  // The heir can only be written when the giver is.
  const [moved, ...kept] = giver.linkedPlanServices;
  if (moved === undefined) throw new Error('the fixture has services');
  await replace({ ...giver, linkedPlanServices: kept });
  await planbase.create({ ...heir, linkedPlanServices: [moved] });
  await planbase.untilAtRest();
  expect((await succeed('recover'))[0]).toBe('The history shows no lost plans.');

  await stopRoles();
  await redis.store.redis.flushall();
  await succeed('restore', folder);
  await Promise.all([planbase.replace('api'), startRoles()]);
  await planbase.untilAtRest();
  const listed = await run('recover');
  const countReported = ({ lines }) => lines.findIndex((line) => line.includes('times cannot be checked'));
  expect([listed.code, countReported(listed)]).toEqual([1, 7]);
  for (const [plan, text] of [
    [changed, 'replace by'],
    [deleted, 'Delete it again'],
    [created, 'no such plan'],
  ] as const) {
    expect(listed.lines.find((line) => line.startsWith(plan.objectId))).toContain(text);
  }
  expect((await request('GET', pathOf(created))).status).toBe(404);
  const written = await run('recover', '--write');
  expect([written.code, countReported(written)]).toEqual([0, 7]);
  expect(written.errors).toContain('no tax credit:\n  example.com  TX 2026\nTo get them back');
  expect((await runCommand(['recover'], { ...planbase.settings, INSURANCE: 'off' })).errors).not.toContain(
    'Market',
  );
  await declare();
  expect((await run('recover')).errors).not.toContain('TX 2026');

  const read = async (plan: Plan) => (await request('GET', pathOf(plan))).json();
  expect(await read(changed)).toMatchObject({ planType: 'changed after the backup' });
  expect(await read(created)).toEqual(created);
  expect(await read(heir)).toEqual({ ...heir, linkedPlanServices: [moved] });
  expect(await read(deleted)).toEqual(deleted);
  await planbase.untilAtRest();
  const revisions = await request('GET', `${pathOf(changed)}/revisions`);
  expect(((await revisions.json()) as { items: unknown[] }).items).toMatchObject([
    { operation: 'replace', actor: 'developer' },
    { operation: 'replace' },
    { operation: 'create' },
  ]);
  await planbase.expectConsistent();
});

/** Runs the commands of docs/operate/backup.md that remove a copy, but those for RabbitMQ, whose virtual host is removed. */
async function removeAsDocumented({ scope }: Names): Promise<void> {
  const page = await readFile('docs/operate/backup.md', 'utf8');
  const commands = /^redis-cli --scan[^`]*(?=^rabbitmqctl)/m.exec(page)?.[0] ?? '';
  const text = commands.replaceAll('copy', scope).replaceAll('redis-cli', `redis-cli -u ${redis.url}`);
  await $`sh -c ${text}`.env({ ...process.env, ELASTICSEARCH: elasticsearch }).quiet();
}

test('a backup is restored beside its original, and not over it', async () => {
  const plan = { ...newPlan(), objectId: `with "spaces" ${crypto.randomUUID()}` };
  const { headers } = await planbase.create(plan);
  await succeed('backup', folder);
  const copy = { ...settings, NAME_PREFIX: `${names.scope}-copy` };
  const copyNames = new Names(copy.NAME_PREFIX);
  expect((await runCommand(['restore', folder], copy)).code).toBe(0);
  const copies = await Promise.all(
    (['api', 'relay', 'search-consumer', 'history-consumer'] as const).map((role) =>
      planbase.start(role, copy),
    ),
  );
  const base = copies[0]?.url ?? '';
  const found = await call('GET', pathOf(plan), { base });
  expect([found.headers.get('etag'), await found.json()]).toEqual([headers.get('etag'), plan]);
  await untilAtRest(waitMs, base);
  await expectHistory(journal, base);
  // Only the original has this change.
  await request('DELETE', pathOf(plan), undefined, { 'if-match': '*' });
  expect((await call('GET', pathOf(plan), { base })).status).toBe(200);

  const again = await runCommand(['restore', folder], copy);
  expect([again.code, again.errors]).toEqual([1, expect.stringContaining('already has data')]);
  expect((await runCommand(['restore', folder, '--history'], copy)).code).toBe(0);
  const own = await runCommand(['backup', folder], copy);
  expect([own.code, own.errors]).toEqual([1, expect.stringContaining('another store')]);
  await Promise.all(copies.map((role) => role.stop()));
  await removeAsDocumented(copyNames);
  expect(await redis.store.redis.keys(`{${copyNames.scope}}:*`)).toEqual([]);
  const left = `/_resolve/index/${copyNames.scope}*?expand_wildcards=all`;
  expect(await (await fetch(elasticsearch + left)).json()).toMatchObject({ indices: [], aliases: [] });
  const template = `/_index_template/${copyNames.scope}`;
  expect((await fetch(elasticsearch + template)).status).toBe(404);
});

test('a history that Elasticsearch has lost is restored while the store is in use', async () => {
  await succeed('backup', folder);
  expect((await planbase.pipeline()).historyLost).toBeUndefined();
  await fetch(`${elasticsearch}/${names.history}`, { method: 'DELETE' });
  await until(
    'the loss is noticed',
    waitMs,
    async () => (await planbase.pipeline()).historyLost !== undefined,
  );
  await planbase.untilAtRest();
  await succeed('restore', folder, '--history');
  await expectHistory(journal, roles.api.url);
  expect((await planbase.pipeline()).historyLost).toBeUndefined();
});

test('a killed backup leaves the former one, and a killed restore can be continued', async () => {
  await succeed('backup', folder);
  const manifest = await readFile(join(folder, 'manifest.json'), 'utf8');
  await planbase.create(newPlan());
  const atEnd = { ...settings, FAILPOINT: 'kill before backup.complete' };
  expect((await runCommand(['backup', folder], atEnd)).code).not.toBe(0);
  expect(await readFile(join(folder, 'manifest.json'), 'utf8')).toBe(manifest);
  await succeed('restore', folder, '--check');

  await stopRoles();
  await redis.store.redis.flushall();
  await dropIndices(names);
  // Processes may start too early: this one creates a new store.
  await planbase.replace('search-consumer');
  await runCommand(['restore', folder], { ...settings, FAILPOINT: 'kill before restore.finish' });
  const api = planbase.launch('api');
  await until('the API answers', waitMs, async () => (await fetch(`${api.url}/livez`)).ok);
  const refused = await call('POST', '/v1/plans', { base: api.url, body: newPlan() });
  expect([refused.status, await refused.text()]).toEqual([503, expect.stringContaining('being restored')]);
  await succeed('restore', folder);
  await until('the API is ready', waitMs, async () => (await fetch(`${api.url}/readyz`)).ok);
  await expectPlans(journal, api);
  await api.stop();
  for (const role of ['api', 'relay', 'history-consumer'] as const) await planbase.replace(role);
  await expectHistory(journal, roles.api.url);
  await planbase.expectConsistent();
});

test('a plan of a newer version is backed up with a warning, and the restore refuses it', async () => {
  const plan = newPlan();
  await planbase.create(plan);
  const body = JSON.stringify({ ...plan, stars: 4 });
  const write = { plan: plan.objectId, org: plan._org, actor: 'a', trace: '', objects: listIds(tree, plan) };
  await commit(
    redis.store,
    { ...write, operation: 'replace', body, caller: { all: true }, ifMatch: '*' },
    waitMs,
  );
  const newer = makeFolder();
  expect((await succeed('backup', newer)).at(-1)).toMatch(/^Only a newer version .* \/stars in revision/);
  const { code, errors } = await runCommand(['restore', newer], { ...settings, NAME_PREFIX: 'unused' });
  expect([code, errors]).toEqual([1, expect.stringContaining('/stars in revision')]);
  expect(await redis.store.redis.keys('{unused}*')).toEqual([]);
});

test('a damaged backup is refused before anything is written', async () => {
  const name = (await readManifest(folder))?.files.at(-1)?.name ?? '';
  const bytes = await readFile(join(folder, name));
  await writeFile(join(folder, name), bytes.fill(0, bytes.length - 100, bytes.length - 50));
  const { code, errors } = await runCommand(['restore', folder], { ...settings, NAME_PREFIX: 'unused' });
  expect([code, errors]).toEqual([1, expect.stringContaining(name)]);
  expect(await redis.store.redis.keys('{unused}*')).toEqual([]);
});
