/** The store has no consumer process, so each test decides which documents of a write have reached the index. */
import { expect, test } from 'bun:test';
import { bulk } from '../../../src/es/bulk.ts';
import { planDocuments } from '../../../src/es/documents.ts';
import { maxListedPlans } from '../../../src/store/indexing/progress.ts';
import { readPresent } from '../../../src/store/indexing/projection.ts';
import { makeOrg } from '../../search/own-org.ts';
import { failSteps, stepFailures } from '../../support/elasticsearch-proxy.ts';
import { openConsumer } from '../../support/own-consumer.ts';
import { startEngines } from '../../support/own-engines.ts';
import { startApi } from '../../support/role.ts';
import { toUsualKey } from '../../support/usual-key.ts';
import { openElastic } from '../requests.ts';
import { openHolder } from './holder.ts';

const engines = await startEngines();
const { store, search, names } = engines;
const consumer = await openConsumer(engines);
const { url } = await startApi(engines.settings);
const refresh = () => search.indices.refresh({ index: names.plans });

/** Writes some documents of a plan's current revision, as a bulk request does that a refresh interrupts. */
async function writePart(key, isWritten) {
  const [snapshot] = await readPresent(store, [{ plan: key, redelivered: true }], 1e6);
  const step = { action: 'index', index: snapshot.live, routing: snapshot.plan, version: snapshot.revision };
  const documents = planDocuments(snapshot).filter(({ source }) => isWritten(source));
  await bulk(
    engines,
    documents.map(({ id, source }) => ({ ...step, id, source: JSON.stringify(source) })),
  );
  await refresh();
}

const isPlan = ({ objectType }) => objectType === 'plan';
const isChild = (source) => !isPlan(source);

/** Makes an organization with a published plan that never changes, and with one that has this status at first. */
async function openCase(status) {
  const { org, object, plan, headers } = await makeOrg();
  const put = (name, status) => {
    const word = status === 'Draft' ? 'hush' : 'public';
    const benefit = {
      ...object(`${name}-benefit`, 'benefit'),
      name: word,
      covered: true,
      custom: { [word]: 1 },
    };
    const service = {
      ...object(`${name}-link`, 'planservice'),
      linkedService: { ...object(`${name}-service`, 'service'), name: word },
      planserviceCostShares: { ...object(`${name}-cost`, 'membercostshare'), deductible: 0, copay: 0 },
    };
    return engines.put(
      plan(name, { benefits: [benefit], linkedPlanServices: [service], custom: { status } }),
    );
  };
  const id = `${org}:changing`;
  const [key, steady] = [id, `${org}:steady`].map((each) => toUsualKey(each, org));
  await put('steady', 'Active');
  await put('changing', status);
  await consumer.index(steady, key);
  const fields = ['benefits', 'benefits.custom', 'linkedPlanServices'];
  const holder = await openHolder(headers, { plans: { term: { 'custom.status': 'Active' } }, fields }, url);
  return { org, id, key, holder, staff: openElastic(headers, url), change: (next) => put('changing', next) };
}

const hasHush = { match: { 'benefits.name': 'hush' } };
const count = async (searcher, query) => (await searcher.search({ query, size: 0 })).body.hits.total.value;

/** Asks for the draft's words in every way that needs a join. */
async function expectNoLeak({ holder }) {
  const inner = {
    nested: { path: 'benefits', query: { term: { 'benefits.covered': true } }, inner_hits: {} },
  };
  const aggs = { names: { terms: { field: 'benefits.name.keyword' } } };
  const facet = await holder.search({ size: 0, aggs: { benefits: { nested: { path: 'benefits' }, aggs } } });
  const withInner = await holder.search({ query: inner });
  expect({
    byBenefit: await count(holder, hasHush),
    byService: await count(holder, { match: { 'linkedPlanServices.linkedService.name': 'hush' } }),
    byNegation: await count(holder, { bool: { must_not: { match: { 'benefits.name': 'public' } } } }),
    facet: facet.body.aggregations.benefits.names.buckets,
    withInner: withInner.body.hits.total.value,
    names: Object.keys((await holder.send('GET', '/plans/_field_caps?fields=benefits.custom.*')).body.fields),
    byDefaultFields: await count(holder, { query_string: { query: 'public' } }),
  }).toEqual({
    byBenefit: 0,
    byService: 0,
    byNegation: 0,
    facet: [{ key: 'public', doc_count: 1 }],
    withInner: 1,
    names: ['benefits.custom.public'],
    byDefaultFields: 1,
  });
}

const isMixed = { bool: { filter: [{ term: { 'custom.status': 'Active' } }, hasHush] } };

test("a plan that is being published does not show its draft's objects", async () => {
  const own = await openCase('Draft');
  await own.change('Active');
  await writePart(own.key, isPlan);
  expect(await count(own.staff, isMixed)).toBe(1);
  await expectNoLeak(own);
  // A search without a join reads only the plan's own document.
  expect(await count(own.holder, { term: { 'benefits.covered': true } })).toBe(2);
  await consumer.index(own.key);
  expect(await count(own.holder, { query_string: { query: 'public' } })).toBe(2);
});

test('a plan that is being withdrawn is found until its write arrives, and never with the new objects', async () => {
  const own = await openCase('Active');
  await own.change('Draft');
  expect(await count(own.holder, { query_string: { query: 'public' } })).toBe(2);
  await writePart(own.key, isChild);
  expect(await count(own.staff, isMixed)).toBe(1);
  await expectNoLeak(own);
});

test('a plan whose own document the index has rejected does not show its new objects', async () => {
  const own = await openCase('Active');
  await own.change('Draft');
  const rejectPlan = failSteps(({ id }) => id === own.key, stepFailures.badContent);
  await engines.during(rejectPlan, () => consumer.index(own.key));
  await refresh();
  expect([await consumer.readState(own.id), await count(own.staff, isMixed)]).toEqual(['failed', 1]);
  await expectNoLeak(own);
});

test('a write that begins during a search is not half seen', async () => {
  const own = await openCase('Active');
  let hasWritten = false;
  const writeFirst = async (body) => {
    if (hasWritten || !body.includes('hush')) return;
    hasWritten = true;
    await own.change('Draft');
    await writePart(own.key, isChild);
  };
  expect(await engines.during(writeFirst, () => count(own.holder, hasHush))).toBe(0);
  expect(await count(own.staff, isMixed)).toBe(1);
});

test('a plan that is half-written in the snapshot of a search stays hidden when its write ends', async () => {
  const own = await openCase('Draft');
  await own.change('Active');
  await writePart(own.key, isPlan);
  const finishAfterOpening = async (body, forward, line) => {
    if (!/^POST .*_pit$/.test(line)) return undefined;
    const opened = await forward(body);
    await consumer.index(own.key);
    return opened;
  };
  const { body } = await engines.during(finishAfterOpening, () =>
    own.holder.search({ query: hasHush, size: 300 }),
  );
  expect([await consumer.readState(own.id), body.hits.total.value]).toEqual(['searchable', 0]);
});

const addPending = (org, score) =>
  store.redis.zadd(
    names.key(`pending:org:${org}`),
    ...Array.from({ length: maxListedPlans + 1 }, (_, at) => [score, `backlog-${at}`]).flat(),
  );

test('a backlog that is too long to list refuses no search, and hides no settled plan', async () => {
  const own = await openCase('Active');
  await addPending(own.org, (await own.change('Draft')) - 1);
  await writePart(own.key, isChild);
  await expectNoLeak(own);
});

test('a plan that waits for a repair is left out, and too many of those pause only the searches with joins', async () => {
  const own = await openCase('Active');
  await store.redis.zadd(names.key(`pending:org:${own.org}`), 0, own.key);
  expect(await count(own.holder, { query_string: { query: 'public' } })).toBe(1);
  await addPending(own.org, 0);
  const statuses = [
    (await own.holder.search({ query: hasHush })).status,
    (await own.holder.search({})).status,
  ];
  expect(statuses).toEqual([503, 200]);
});

test("a deleted plan's own document is deleted before its children", async () => {
  const own = await openCase('Draft');
  const plan = await engines.read(own.id, own.org);
  await engines.put({ ...plan, benefits: [{ ...plan.benefits[0], objectId: '!sorts-first' }] });
  await consumer.index(own.key);
  await engines.remove(own.id, own.org);
  const deleted = [];
  const record = failSteps(({ id }) => void deleted.push(id));
  await engines.during(record, () => consumer.index(own.key));
  expect(deleted[0]).toBe(own.key);
});

test('a plan to which a late write may have brought back an object is left out until its repair', async () => {
  const own = await openCase('Active');
  await own.change('Draft');
  await store.redis.hset(names.key('repair'), own.key, 1);
  expect(await count(own.holder, { query_string: { query: 'public' } })).toBe(1);
});

test('more rejected plans than can be listed pause only the searches with joins', async () => {
  const { holder } = await openCase('Active');
  const rejected = Array.from({ length: maxListedPlans + 1 }, (_, at) => [`rejected-${at}`, '{}']);
  await store.redis.hset(names.key('failed'), Object.fromEntries(rejected));
  const statuses = [(await holder.search({ query: hasHush })).status, (await holder.search({})).status];
  await store.redis.del(names.key('failed'));
  expect(statuses).toEqual([503, 200]);
});
