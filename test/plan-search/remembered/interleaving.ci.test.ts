/** Whatever happens to the store, a process that takes none of its writes repeats only answers that are still right. */
import { expect, test } from 'bun:test';
import fc from 'fast-check';
import { moveAlias } from '../../../src/es/alias.ts';
import { planDocuments } from '../../../src/es/documents.ts';
import { mappingHash } from '../../../src/es/generation.ts';
import { runSteps } from '../../../src/maintenance/rebuild/rebuild-steps.ts';
import { readGenerations } from '../../../src/store/indexing/generations.ts';
import { readPresent } from '../../../src/store/indexing/projection.ts';
import { readRebuild, requestRebuild } from '../../../src/store/indexing/rebuild.ts';
import { requestRepairs } from '../../../src/store/indexing/repair.ts';
import { failSteps, stepFailures } from '../../support/elasticsearch-proxy.ts';
import { readDocument, removeDocument, writeDocument } from '../../support/indices.ts';
import { scrape } from '../../support/metrics.ts';
import { authorize, call } from '../../support/planbase.ts';
import { startApi } from '../../support/role.ts';
import { seed } from '../../support/seed.ts';
import { toUsualKey } from '../../support/usual-key.ts';
import { fresh, openStore, toSearch } from './open-store.ts';

const { engines, consumer, ours, theirs, url, ask, addKey } = await openStore();
const { store, search, names } = engines;
const writer = await startApi(engines.settings);
const refresh = () => search.indices.refresh({ index: names.plans });
const send = (method, path, owner, body?) =>
  call(method, path, {
    base: writer.url,
    body,
    headers: { ...owner.headers, ...(method !== 'POST' && { 'if-match': '*' }) },
  });

let writes = 0;

/** Returns functions that change one plan through the other process. Each of its revisions looks different. */
function openPlan(owner, name) {
  const id = `${owner.org}:${name}`;
  const key = toUsualKey(id, owner.org);
  let exists = false;
  async function write(status = 'Active') {
    const planName = `Plan ${++writes}`;
    const benefits = [
      { ...owner.object(`${name}-benefit`, 'benefit'), name: `Visit ${writes}`, covered: true },
    ];
    const plan = owner.plan(name, { planName, benefits, custom: { status } });
    const response = await (exists
      ? send('PUT', `/v1/plans/${id}`, owner, plan)
      : send('POST', '/v1/plans', owner, plan));
    expect(response.ok).toBe(true);
    exists = true;
  }
  async function remove() {
    expect((await send('DELETE', `/v1/plans/${id}`, owner)).ok).toBe(true);
    exists = false;
  }
  const index = () => consumer.index(key);
  const publish = (status?) => write(status).then(index);
  /** Publishes the plan, and takes its own document out of the index behind Planbase's back. */
  async function damage() {
    await publish();
    await removeDocument(names.plans, await readDocument(names.plans, key, key));
    await refresh();
  }
  return { id, key, org: owner.org, write, remove, index, publish, damage };
}

const plans = [openPlan(ours, 'a'), openPlan(ours, 'b'), openPlan(theirs, 'a')];
for (const plan of plans) await plan.publish();

const withStatus = (status) => ({ term: { 'custom.status': status } });
const askers = {
  token: ours.headers,
  otherToken: theirs.headers,
  operator: await authorize({ org: ours.org, scope: 'plans:read plans:admin' }),
  visitor: {},
  key: (await addKey(ours, { plans: withStatus('Active'), fields: ['planName', 'benefits'] })).headers,
  otherKey: (await addKey(ours, { plans: { match_all: {} }, fields: ['custom'] })).headers,
};

const hasVisit = { match: { 'benefits.name': 'visit' } };
const elasticQuestions = [
  toSearch({ query: { exists: { field: 'objectId' } } }),
  // This has a join, and needs counts for its advice.
  toSearch({ query: { bool: { should: [hasVisit, withStatus('Draft')] } }, _source: ['planName'] }),
];
const list = ['/v1/plans?include=plan'];
const listQuestions = (asker) => {
  if (asker === 'visitor') return [list];
  return asker === 'token' ? [...elasticQuestions, list, ['/v1/search', {}]] : elasticQuestions;
};

/** Asks everything twice, so that the cache has all that it may keep, and compares with a new search. */
async function check(when) {
  const compare = async ([asker, headers]) => {
    for (const question of listQuestions(asker)) {
      const given = [(await ask(headers, question)).answer, (await ask(headers, question)).answer];
      const { answer } = await ask({ ...headers, ...fresh }, question);
      expect(given, `${when}: ${asker} asks ${JSON.stringify(question)}`).toEqual([answer, answer]);
      expect(answer.status, answer.text).toBe(200);
    }
  };
  await Promise.all(Object.entries(askers).map(compare));
}

async function trimStream() {
  await engines.trimStream();
  await consumer.index(toUsualKey('newest', 'newest.example'));
}

const events = {
  async write(plan) {
    await plan.publish('Draft');
  },
  async slowWrite(plan) {
    await plan.write();
    await check('while a write is pending');
    await plan.index();
  },
  async deletion(plan) {
    await plan.remove();
    await plan.index();
    await check('after a deletion');
    await plan.publish();
  },
  async repair(plan) {
    await plan.damage();
    await check('before a repair');
    await requestRepairs(store, [plan.key]);
    await plan.index();
  },
  async failure(plan) {
    await plan.write('Draft');
    await engines.during(
      failSteps(() => true, stepFailures.badContent),
      plan.index,
    );
    expect(await store.redis.hexists(names.key('failed'), plan.key)).toBe(1);
    await check('after a plan has failed');
    // A retry that fails again may still write some documents, and Redis learns nothing of that.
    const [snapshot] = await readPresent(store, [{ plan: plan.key, redelivered: true }], 1e6);
    const { id, source } = planDocuments(snapshot).find((each) => each.id === plan.key);
    await writeDocument(names.plans, { id, source, routing: plan.key, version: Number(snapshot.revision) });
    await refresh();
    await check('after a part of a failed plan has been written');
    await plan.publish();
  },
  async rebuild(plan) {
    const step = async () => runSteps(consumer.deps, await readRebuild(store), new AbortController().signal);
    await plan.damage();
    await check('before a rebuild');
    await requestRebuild(store, mappingHash, 'a test');
    await step();
    await consumer.claimUntil('the new index is filled', async () => (await readRebuild(store)).left === 0);
    await check('during a rebuild');
    const { live, next } = await readGenerations(store);
    await search.indices.refresh({ index: next });
    await moveAlias(search, [live], next);
    await check('after the alias has moved');
    await step();
    expect(await readRebuild(store)).toBeUndefined();
  },
  async trimmedWrite(plan) {
    await trimStream();
    await check('without changes in the stream');
    await plan.publish();
    await trimStream();
    expect(await store.redis.exists(`${names.changes}:${plan.org}`)).toBe(0);
  },
  async erasure(plan) {
    // The index keeps the earlier revision, as if it had lost this write.
    await plan.write();
    for (const key of ['pending', `pending:org:${plan.org}`])
      await store.redis.zrem(names.key(key), plan.key);
    await trimStream();
    await check('before an erasure');
    expect((await engines.run('erase', '--plan', plan.id, '--org', plan.org, '--write')).code).toBe(0);
    await check('after an erasure');
    await plan.publish();
  },
  async revocation() {
    const key = await addKey(ours, {}, writer.url);
    const askThrice = async () => {
      const statuses = [];
      for (let count = 0; count < 3; count++)
        statuses.push((await ask(key.headers, toSearch({}))).answer.status);
      return statuses;
    };
    expect(await askThrice()).toEqual([200, 200, 200]);
    expect((await send('DELETE', `/v1/search-keys/${key.id}`, ours)).ok).toBe(true);
    expect(await askThrice()).toEqual([401, 401, 401]);
  },
};

test('each answer equals that of a new search, through writes, repairs, failures, a rebuild, and an erasure', async () => {
  const all = [...Object.keys(events), 'write', 'slowWrite'];
  const [order] = fc.sample(fc.shuffledSubarray(all, { minLength: all.length }), { seed, numRuns: 1 });
  const chosen = fc.sample(fc.constantFrom(...plans), { seed, numRuns: all.length });
  await check('at first');
  for (const [at, name] of order.entries()) {
    await events[name](chosen[at]);
    await check(`after the event ${name}`);
  }
  expect((await scrape(url)).value('planbase_answer_cache_reads_total', { result: 'hit' })).toBeGreaterThan(
    50,
  );
});
