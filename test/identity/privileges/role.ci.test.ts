import { expect, test } from 'bun:test';
import { encodeSteps, sendBulk } from '../../../src/es/bulk.ts';
import { openSearch } from '../../../src/es/client.ts';
import { addCopies, dropCopies, isLost } from '../../../src/es/copies.ts';
import { findNodeRefusal } from '../../../src/es/node-refusal.ts';
import { toRole } from '../../../src/es/privileges.ts';
import { checkAutomaticIndices } from '../../../src/maintenance/doctor/check-elasticsearch.ts';
import { Names } from '../../../src/names.ts';
import { makeFolder } from '../../support/at-end.ts';
import { runCommand } from '../../support/command.ts';
import { readBlock } from '../../support/manual.ts';
import { startPlanbase } from '../../support/own-planbase.ts';
import { actions } from './actions.ts';
import { startSecuredNode } from './secured-node.ts';

const names = new Names('secured');
const { url, userUrl, asAdmin, denials, readSecret, runInCompose } = await startSecuredNode(names.scope);

async function createKey(role: object): Promise<string> {
  const response = await asAdmin('POST', '/_security/api_key', { name: 'test', role_descriptors: { role } });
  return (await response.json()).encoded;
}

const withKey = (key: string) => ({ ELASTICSEARCH_URLS: url, ELASTICSEARCH_API_KEY: key });
const planbase = await startPlanbase({
  NAME_PREFIX: names.scope,
  ...withKey(await createKey(toRole(names.scope))),
});
const asUser = openSearch([userUrl], 30_000, names);

async function checkWithDoctor(env: Record<string, string>): Promise<string> {
  const { lines } = await runCommand(['doctor', '--json'], { ...planbase.settings, ...env });
  return lines.filter((line) => JSON.parse(line).part === 'elasticsearch').join('\n');
}

test('every role and command works with an API key that has the role', async () => {
  const { request, run } = planbase;
  const succeed = async (...args: string[]) => expect(await run(...args)).toMatchObject({ code: 0 });
  const [first, second] = await planbase.createNew(5);
  await planbase.untilAtRest();
  const removed = await request('DELETE', `/v1/plans/${first.objectId}`, undefined, { 'if-match': '*' });
  expect(removed.status).toBe(204);
  await planbase.untilAtRest();
  const search = { size: 20, paged: true };
  const { cursor } = await (await request('POST', '/v1/search', search)).json();
  expect((await request('POST', '/v1/search', { ...search, cursor })).status).toBe(200);
  expect((await request('GET', `/v1/plans/${second.objectId}/revisions`)).status).toBe(200);
  await succeed('rebuild');
  await succeed('audit', '--repair');
  const folder = makeFolder();
  await succeed('backup', folder);
  expect(await checkWithDoctor({})).not.toContain('privilege');

  await Promise.all(Object.values(planbase.roles).map((role) => role.stop()));
  const live = await asUser.indices.get({ index: `${names.plans}-*`, expand_wildcards: 'all' });
  await asUser.indices.delete({ index: [...Object.keys(live), names.history] });
  await planbase.redis.store.redis.flushall();
  await succeed('restore', folder);
  for (const role of ['api', 'relay', 'search-consumer', 'history-consumer']) await planbase.replace(role);
  await planbase.untilAtRest();
  await succeed('audit');
  const index = await planbase.redis.store.redis.hget(names.state, 'live');
  await addCopies(asUser, index, 1);
  await dropCopies(asUser, index);
  expect(await isLost(asUser, index)).toBe(false);
  // Planbase tries to create an index template, and does without it.
  expect(denials.filter((denial) => !denial.startsWith('PUT /_index_template/'))).toEqual([]);
}, 240_000);

test("Compose's user may make every call of the source, but only on its own indices", async () => {
  const needed = Object.values(actions).flat();
  const cluster = needed.filter((action) => action.startsWith('cluster:'));
  const privileges = needed.filter((action) => action.startsWith('indices:'));
  const own = await asUser.security.hasPrivileges({
    cluster,
    index: [{ names: [names.plans, `${names.plans}-7`], privileges }],
  });
  expect(JSON.stringify(own)).not.toContain('false');
  const others = await asUser.security.hasPrivileges({
    cluster: ['manage', 'manage_index_templates', 'manage_own_api_key'],
    index: [
      { names: ['planbase-plans', 'other'], privileges },
      { names: [names.history], privileges: ['index', 'delete'] },
    ],
  });
  expect(JSON.stringify(others)).not.toContain('true');
});

test('a denied write names its cause, and is not a rejected plan', async () => {
  const step = { action: 'create', index: names.history, id: '1', routing: 'a', source: '{}' };
  const [plans] = toRole(names.scope).indices;
  for (const [key, cause] of [
    [btoa('no:key'), /rejected the credentials .*ELASTICSEARCH_API_KEY/],
    [await createKey({ cluster: ['monitor'] }), /lacks an Elasticsearch privilege .*indices:data\/write/],
    [await createKey({ indices: [plans] }), /lacks an Elasticsearch privilege .*secured-history/],
  ]) {
    const search = openSearch([url], 30_000, names, key);
    const [{ result, error }] = await sendBulk({ search }, [encodeSteps([step])]);
    expect([result, error.message]).toEqual(['unfinished', expect.stringMatching(cause)]);
    expect(error.message).not.toContain(key);
  }
});

test('doctor names missing privileges and wrong credentials', async () => {
  expect(await checkWithDoctor({ NAME_PREFIX: 'other' })).toContain('create_doc on other-history');
  expect(await checkWithDoctor(withKey(btoa('no:key')))).toContain('rejected the credentials');
});

test('before the first start, doctor names the template that the role cannot create', async () => {
  // This minimal node does not tell its version, so the command stops before this check.
  const findings = await checkAutomaticIndices(asUser, () => undefined, String, false);
  expect(findings).toMatchObject([{ problem: expect.stringContaining('no index template') }]);
});

test('a new API process is refused with a wrong key, or one for other indices', async () => {
  const attempt = (key) => findNodeRefusal(openSearch([url], 30_000, names, key));
  expect(await attempt(btoa('no:key'))).toStartWith('Elasticsearch rejected the credentials. ');
  expect(await attempt(await createKey(toRole('other')))).toContain('lacks an Elasticsearch privilege. ');
});

// The last test, because the others use these passwords.
test("the manual's steps change the passwords of Compose's users, and the old ones are refused", async () => {
  const readPasswords = () => ({
    planbase: new URL(readSecret('elasticsearch_urls').split(',')[0]).password,
    kibana_system: readSecret('kibana_password'),
    elastic: readSecret('elastic_password'),
  });
  const signIn = (passwords: Record<string, string>) =>
    Promise.all(
      Object.entries(passwords).map(async ([user, password]) => {
        const headers = { authorization: `Basic ${btoa(`${user}:${password}`)}` };
        return (await fetch(`${url}/_security/_authenticate`, { headers })).status;
      }),
    );
  const countRevisions = async (user: string) =>
    (await openSearch([user], 30_000, names).count({ index: names.history })).count;
  const old = readPasswords();
  expect(await signIn(old)).toEqual([200, 200, 200]);
  const revisions = await countRevisions(userUrl);
  expect(revisions).toBeGreaterThan(0);

  // The superuser comes first, because the next start needs its new password.
  for (const words of ['**superuser,**', '**Elasticsearch:**'])
    await runInCompose(readBlock('maintain', 'Passwords with Compose', words));
  expect(await signIn(old)).toEqual([401, 401, 401]);
  expect(await signIn(readPasswords())).toEqual([200, 200, 200]);
  expect(await countRevisions(userUrl.replace(old.planbase, readPasswords().planbase))).toBe(revisions);
});
