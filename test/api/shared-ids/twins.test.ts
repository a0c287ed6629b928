/** Two organizations with the very same IDs each see and change only their own. */
import { expect, test } from 'bun:test';
import { alias } from '../../support/names.ts';
import { authorize, call, elasticsearch, until } from '../../support/planbase.ts';
import { unique } from '../../support/plans.ts';
import { hasQualifiedKeys } from '../../support/usual-key.ts';
import { any, expectQueries, openMember, openSample, toBriefPlan, toRevision } from './member.ts';

async function storeTwins() {
  const [sample, north, south] = [openSample(), await openMember(), await openMember()];
  await north.create(sample.toPlan(north.org, 1_111));
  await south.create(sample.toPlan(south.org, 2_222));
  return { sample, north, south };
}

const toDeductible = (plan) => plan.planCostShares.deductible;

/** Checks the queries that name an ID directly in Elasticsearch, as Kibana sends them. */
async function expectQueriesInElasticsearch({ org }, { queries }) {
  for (const { title, body, hits } of queries.filter((each) => !each.body.query.has_child)) {
    const request = {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    };
    const found = (await (await fetch(`${elasticsearch}/${alias}/_search`, request)).json()).hits.hits;
    expect(
      found.map(({ _source }) => _source._org),
      title,
    ).toEqual(Array(hits).fill(org));
  }
}

test.concurrent('each reads, changes, lists, exports, searches, and deletes its own plan', async () => {
  const { sample, north, south } = await storeTwins();
  const { id, path, costsId } = sample;
  await south.must('PATCH', path, { planCostShares: { deductible: 2_223 } }, any);
  await north.must('PUT', path, sample.toPlan(north.org, 1_112), any);
  for (const [{ read, must }, amount] of [
    [north, 1_112],
    [south, 2_223],
  ]) {
    const { hits } = (await must('POST', '/v1/elastic/plans/_search', { query: { match: { _id: id } } }))
      .body;
    const plans = [
      await read(path),
      { planCostShares: await read(`/v1/objects/${costsId}`) },
      ...(await read('/v1/plans?include=plan')).items.map(({ plan }) => plan),
      JSON.parse((await must('GET', '/v1/exports')).text),
      ...hits.hits.map(({ _source }) => _source),
    ];
    expect(plans.map(toDeductible)).toEqual(Array(5).fill(amount));
  }
  await north.must('DELETE', path, undefined, any);
  expect((await north.send('GET', path)).status).toBe(404);
  expect(toDeductible(await south.read(path))).toBe(2_223);
  await expectQueries(south, sample);
});

test.concurrent('the cache holds both plans, and follows a change of either', async () => {
  const { sample, north, south } = await storeTwins();
  for (const [amount, { must }] of [north, south].entries()) {
    const readCached = async () => {
      let answer = await must('GET', sample.path);
      await until('the plan is cached', 30_000, async () => {
        answer = await must('GET', sample.path);
        return /\bhit\b/.test(answer.headers.get('cache-status'));
      });
      return toDeductible(answer.body);
    };
    expect(await readCached()).toBe(1_111 * (amount + 1));
    await must('PATCH', sample.path, { planCostShares: { deductible: amount } }, any);
    expect(await readCached()).toBe(amount);
  }
});

test.concurrent('the eight queries work through the API for both, and in Elasticsearch for the first', async () => {
  const { sample, north, south } = await storeTwins();
  for (const member of [north, south]) await expectQueries(member, sample);
  if (!hasQualifiedKeys) await expectQueriesInElasticsearch(north, sample);
});

test.concurrent("a plan's own document passes to whoever stores its ID next, and stays when the deleted plan returns", async () => {
  const [sample, first, second] = [openSample(), await openMember(), await openMember()];
  await first.create(sample.toPlan(first.org));
  await first.must('DELETE', sample.path, undefined, any);
  await second.create(sample.toPlan(second.org));
  if (!hasQualifiedKeys) await expectQueriesInElasticsearch(second, sample);
  await first.create(sample.toPlan(first.org));
  for (const member of [first, second]) await expectQueries(member, sample);
  await first.must('DELETE', sample.path, undefined, any);
  await expectQueries(second, sample);
  expect((await first.must('POST', '/v1/search', {})).body.hits).toEqual([]);
});

test.concurrent("nobody can take an ID from another organization, or probe it, even one with that organization's name", async () => {
  const [owner, stranger] = [await openMember(), await openMember()];
  const [used, unused] = [`${owner.org}:merger`, `${owner.org}:nothing`];
  await owner.create(toBriefPlan(used));
  const taken = [
    `gold-2027-${unique()}`,
    `${owner.org}:gold`,
    `${owner.org}:P1:2027`,
    `${unique()}:99901TX0010003-01:2027`,
  ];
  const createEach = ({ send }, ids) =>
    Promise.all(ids.map(async (id) => (await send('POST', '/v1/plans', toBriefPlan(id))).status));
  expect(await createEach(stranger, [used, unused, ...taken])).toEqual(Array(6).fill(201));
  expect(await createEach(owner, taken)).toEqual(Array(4).fill(201));
});

test.concurrent('each has its own history, and an undo brings back its own value', async () => {
  const { sample, north, south } = await storeTwins();
  const { path } = sample;
  for (const [{ must, read, org }, amount] of [
    [south, 2_222],
    [north, 1_111],
  ]) {
    const revision = toRevision(await must('PATCH', path, { planCostShares: { deductible: 5 } }, any));
    expect(
      toDeductible((await must('POST', `${path}/revisions/${revision}/undo`, undefined, any)).body),
    ).toBe(amount);
    expect((await read(`${path}/revisions`)).items.map(({ _org }) => _org)).toEqual([org, org, org]);
  }
});

test.concurrent('IDs that fill all bytes of an _id can be shared, found, and removed', async () => {
  const [id, benefitId] = [unique(), unique()].map(
    (text) =>
      String.fromCodePoint(...[...text].map((each) => 0x1f600 + Number.parseInt(each, 16))) +
      '😀'.repeat(120),
  );
  const members = [await openMember(), await openMember()];
  const benefits = [{ objectId: benefitId, name: 'Care', covered: true }];
  for (const { create } of members) await create(toBriefPlan(id, { benefits }));
  for (const { must } of members.toReversed()) {
    const find = async (query) => (await must('POST', '/v1/search', { query })).body.hits;
    const child = { objectId: benefitId, parentId: id, planId: id };
    expect(await find({ parent_id: { type: 'benefit', id } })).toMatchObject([child]);
    await must('PUT', `/v1/plans/${encodeURIComponent(id)}`, toBriefPlan(id), any);
    expect(await find({ ids: { values: [id, benefitId] } })).toMatchObject([{ objectId: id }]);
  }
});

test.concurrent("an operator's search by parent finds the children of both plans", async () => {
  const { sample, north, south } = await storeTwins();
  const operator = await authorize({ scope: 'plans:read plans:admin' });
  const query = { parent_id: { type: 'planCostShare', id: sample.id } };
  const { hits } = await (await call('POST', '/v1/search', { body: { query }, headers: operator })).json();
  expect(hits.map(({ source }) => source._org).sort()).toEqual([north.org, south.org].sort());
});
