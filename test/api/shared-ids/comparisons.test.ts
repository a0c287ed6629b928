/** Nothing that another organization stores may change a response. */
import { expect, test } from 'bun:test';
import { qualify } from '../../../src/keys.ts';
import { expectSameResponses, listOtherIds } from './compare.ts';
import { any, expectQueries, toBriefPlan, toRevision } from './member.ts';

const asLines = { 'content-type': 'application/x-ndjson' };
const toLines = (...values) => values.map((each) => `${JSON.stringify(each)}\n`).join('');

const createAll = ({ org, createAll }, sample) =>
  createAll([sample.toPlan(org), ...listOtherIds(sample).map((id) => toBriefPlan(id))]);

test.concurrent('writes, their retries, and their refusals are the same', () =>
  expectSameResponses(async ({ org, send, must }, sample) => {
    const { id: objectId, path, serviceId } = sample;
    const [plan, [second, third]] = [sample.toPlan(org), listOtherIds(sample)];
    const transact = (write, query = '') => send('POST', `/v1/transactions${query}`, { writes: [write] });
    await send('PUT', path, plan, any);
    await send('PATCH', path, { planName: 'A' }, any);
    await send('DELETE', path, undefined, any);
    await send('POST', '/v1/plans?isDryRun=true', plan);
    await transact({ action: 'put', objectId, revision: 0, plan }, '?isDryRun=true');
    await transact({ action: 'delete', objectId, revision: 1 });
    for (const _ of [1, 2]) await must('POST', '/v1/plans', plan, { 'idempotency-key': 'k' });
    await send('POST', '/v1/plans', plan);
    await send('POST', '/v1/plans', sample.toPlan(org, 1));
    const clashing = toBriefPlan(second, {
      planCostShares: { objectId: serviceId, deductible: 0, copay: 0 },
    });
    expect((await send('POST', '/v1/plans', clashing)).body).toMatchObject({ status: 409, owner: objectId });
    await transact({ action: 'put', objectId: second, revision: 0, plan: clashing });
    await must('PUT', path, plan, any);
    await send('PUT', path, plan, { 'if-match': '"1"' });
    const revision = toRevision(await must('PATCH', path, { planName: 'A' }, any));
    for (const _ of [1, 2]) await transact({ action: 'patch', objectId, revision, patch: { planName: 'B' } });
    await must('POST', '/v1/imports?existing=replace', toLines(plan, clashing, toBriefPlan(third)), asLines);
    await must('DELETE', path, undefined, any);
    await must('GET', `${path}/indexing`);
    await must('PUT', path, plan, { 'if-none-match': '*' });
  }));

test.concurrent('reads, lists, and their cursors are the same', () =>
  expectSameResponses(async (member, sample) => {
    const { send, must, read } = member;
    const { id, path, serviceId } = sample;
    const paths = [
      ...['', '/indexing'].map((end) => path + end),
      ...[id, serviceId].map((each) => `/v1/objects/${each}`),
      `/v1/elastic/plans/_doc/${id}`,
      '/v1/exports?hasSources=true',
      '/v1/suggestions?prefix=well',
      `/v1/plans?objectId=${id}&include=plan`,
      '/v1/plans?serviceName=baby&sort=serviceCopay',
      '/v1/plans?q=baby',
    ];
    for (const each of paths) await send('GET', each);
    await createAll(member, sample);
    for (const each of paths) await must('GET', each);
    await must('PATCH', '/v1/markets/TX/2027', { benchmarkPlans: [{ kind: 'silver', objectIds: [id] }] });
    await must('GET', '/v1/markets/TX/2027');
    await must('GET', '/v1/schema');
    const schema = { type: 'object', required: ['fee'], properties: { fee: { type: 'number' } } };
    await must('PUT', '/v1/schema?isDryRun=true', { plan: schema });
    await must('POST', '/v1/elastic/plans/_mget', { ids: [id, serviceId] });
    for (const list of ['plans?sort=objectId', 'plans?sort=deductible', 'plans?planType=HMO', 'manifest?']) {
      const { cursor } = await read(`/v1/${list}&limit=4`);
      await must('GET', `/v1/${list}&limit=4&cursor=${cursor}`);
    }
  }));

test.concurrent('hits, parents, inner hits, sort values, buckets, and the order of ties are the same', () =>
  expectSameResponses(async (member, sample) => {
    const { must, send } = member;
    const { id, serviceId } = sample;
    await member.create(sample.toPlan(member.org));
    await expectQueries(member, sample);
    await member.createAll(listOtherIds(sample).map((other) => toBriefPlan(other, { planName: 'Elm Gold' })));
    const all = { match_all: {} };
    const withChild = (type, query) => ({ has_child: { type, query, inner_hits: {} } });
    const byParent = { parent_id: { type: 'linkedService', id: serviceId } };
    for (const [body, total] of [
      [{ query: withChild('linkedPlanService', withChild('linkedService', all)) }, 1],
      [{ query: { has_parent: { parent_type: 'plan', query: { term: { _id: id } }, inner_hits: {} } } }, 3],
      [{ query: { ids: { values: [id, serviceId] } }, _source: false }, 2],
      [{ query: { terms: { _id: [id, serviceId] } } }, 2],
      [{ query: byParent }, 1],
      [{ query: { term: { planId: id } }, sort: ['planId', 'objectId'] }, 8],
      [{ query: { term: { planType: 'HMO' } }, aggs: { ids: { terms: { field: 'planId', size: 3 } } } }, 9],
    ])
      expect((await must('POST', '/v1/search', body)).body.total.value, JSON.stringify(body)).toBe(total);
    const { cursor } = (await must('POST', '/v1/search', { paged: true, size: 4 })).body;
    await send('POST', '/v1/search', { paged: true, size: 4, cursor });

    const search = (body, query = '') =>
      send('POST', `/v1/elastic/plans/_search${query}`, { _source: false, ...body });
    for (const body of [
      {},
      { query: { nested: { path: 'linkedPlanServices', inner_hits: {}, query: all } } },
      { query: { terms: { _id: [id] } }, sort: ['_id'] },
      { sort: ['_doc'] },
      { sort: ['planType'] },
      { collapse: { field: 'planType' } },
      { aggs: { first: { top_hits: { size: 3, _source: false } } } },
      { query: { match: { planName: 'gold' } }, highlight: { fields: { planName: {} } } },
      { terminate_after: 1 },
      { version: true, seq_no_primary_term: true },
      { explain: true },
    ])
      await search(body);
    await search({}, '?preference=_shards:0');
    const scroll = (await search({ size: 4, sort: ['_doc'] }, '?scroll=1m')).body._scroll_id;
    const next = await must('POST', '/v1/elastic/_search/scroll', { scroll: '1m', scroll_id: scroll });
    await must('DELETE', '/v1/elastic/_search/scroll', { scroll_id: next.body._scroll_id });
    const pit = (await must('POST', '/v1/elastic/plans/_pit?keep_alive=1m')).body.id;
    for (const order of ['_shard_doc', 'planType'])
      await send('POST', '/v1/elastic/_search', { pit: { id: pit }, sort: [order], _source: false });
    await must('DELETE', '/v1/elastic/_pit', { id: pit });
  }));

test.concurrent('revisions, change sets, and the feed are the same', () =>
  expectSameResponses(async ({ org, send, must, read, create }, sample) => {
    const { id, path } = sample;
    for (const end of ['/revisions', '/difference', '?asOf=2999-01-01T00:00:00Z'])
      await send('GET', path + end);
    const since = toRevision(await must('GET', '/v1/manifest'));
    await create(sample.toPlan(org));
    const revision = toRevision(
      await must('PATCH', path, { planName: 'A' }, { ...any, 'change-set': 'renaming' }),
    );
    for (const end of ['/difference', '?asOf=2999-01-01T00:00:00Z']) await must('GET', path + end);
    await must('POST', `${path}/revisions/${revision}/undo`, undefined, any);
    await must('DELETE', path, undefined, any);
    for (const end of [`/${revision}?hasLinks=true`, `/${revision}/base`])
      await must('GET', `${path}/revisions${end}`);
    for (const list of [`${path}/revisions?hasLinks=true`, `/v1/revisions?objectId=${id}&hasChanges=true`]) {
      const { cursor } = await read(`${list}&limit=2`);
      expect((await read(`${list}&limit=2&cursor=${cursor}`)).items).toHaveLength(2);
    }
    await must('GET', `/v1/change-sets?objectId=${id}`);
    expect((await read(`/v1/changes?since=${since}`)).items).toMatchObject(Array(4).fill({ objectId: id }));
  }));

test.concurrent('asking for a qualified key, or for a field that is made from one, gets the same', () =>
  expectSameResponses(async (member, sample) => {
    const { org, send } = member;
    const { id, path, serviceId } = sample;
    const revision = toRevision(await member.create(sample.toPlan(org)));
    // Anybody can calculate these.
    const [key, serviceKey] = [qualify(id, org), qualify(serviceId, org)];
    const inUrl = encodeURIComponent(key);
    for (const each of [
      ...['', '/indexing', '/revisions', `/revisions/${revision}`].map((end) => `/v1/plans/${inUrl}${end}`),
      ...['plans', 'revisions', 'change-sets'].map((list) => `/v1/${list}?objectId=${inUrl}`),
      `${path}/difference?with=${inUrl}`,
      `/v1/objects/${inUrl}`,
      `/v1/elastic/plans/_doc/${inUrl}`,
    ])
      await send('GET', each);
    await send('POST', '/v1/elastic/plans/_mget', { ids: [key] });
    await send('POST', '/v1/plans', toBriefPlan(key));
    await send('POST', '/v1/transactions', { writes: [{ action: 'delete', objectId: key, revision }] });
    await send('POST', '/v1/imports', toLines({ objectId: key, plan: null, revision }), asLines);
    await send('DELETE', `/v1/plans/${inUrl}`, undefined, any);
    const queries = [
      { ids: { values: [key] } },
      { parent_id: { type: 'linkedService', id: serviceKey } },
      { has_parent: { parent_type: 'plan', query: { term: { _id: key } } } },
      { has_parent: { parent_type: 'plan', query: { term: { objectId: key } } } },
      { query_string: { query: `_id:"${id}"` } },
      { multi_match: { query: id, fields: ['_id'] } },
      { wildcard: { _id: `${id}?*` } },
      { wildcard: { planId: `${id}?*` } },
    ];
    const bodies = ['_id', '_routing', 'relation', 'relation#plan', 'bucket', 'checksum'].flatMap((field) => [
      { query: { match: { [field]: key } } },
      { query: { term: { [field]: id } } },
      { sort: [field], size: 1 },
      { aggs: { values: { terms: { field } } }, size: 0 },
      { _source: [field], query: { term: { objectId: serviceId } } },
    ]);
    for (const body of [...queries.map((query) => ({ query })), ...bodies])
      for (const route of ['/v1/search', '/v1/elastic/plans/_search']) await send('POST', route, body);
    for (const option of ['fields', 'docvalue_fields', 'stored_fields'])
      await send('POST', '/v1/elastic/plans/_search', { [option]: ['_id', '_routing', 'bucket'] });
    // What the member has sent itself is no secret.
    const hide = (text) => text.replaceAll(qualify('', org).slice(1), 'HASH');
    for (const each of member.log)
      Object.assign(each, { request: hide(each.request), text: hide(each.text) });
  }));
