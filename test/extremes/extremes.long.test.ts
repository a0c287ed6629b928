import { expect, test } from 'bun:test';
import { openSearch } from '../../src/es/client.ts';
import { findDocuments } from '../../src/es/refresh.ts';
import { send } from '../support/indices.ts';
import { alias } from '../support/names.ts';
import { authorize, call, until } from '../support/planbase.ts';
import { listIds, type Plan, planNumber, unique } from '../support/plans.ts';

/*
 * The index accepts the most extreme values that the contract allows, and stores them unchanged. The suite `fuzz`
 * generates plans from the whole contract, and checks that all of them are indexed.
 */

const maxIdLength = 128;

/** Texts that often cause errors: quotes, wildcards, spaces, combining characters, noncharacters. */
const texts = [
  ...Array.from(' .,;:"\'\\/%#?&+=~*_-{}[]<>|^$`\u0085\u00A0\u00AD\u2028\uFEFF\u200B\u202E'),
  '%25',
  '{{x}}',
  'a OR b',
  '\u1E9B\u0323',
  '\u0130',
  '\uFB03',
  '\u0489',
  '\u05D0\u0639',
  '\uFDD0\uFFFE',
  '\u{1F468}\u200D\u{1F469}',
  '\u{1FFFE}',
  '\u{E0001}',
  '\u{10FFFF}'.repeat(1_000),
  'x'.repeat(1_000),
];
const amounts = [-0, 0, Number.MIN_VALUE, 2.2250738585072014e-308, 0.1, 1e21, 2 ** 53 + 2, Number.MAX_VALUE];
const days = [
  '0001-01-01',
  '0004-02-29',
  '1582-10-10',
  '1600-02-29',
  '1900-02-28',
  '1969-12-31',
  '2000-02-29',
  '9999-12-31',
  '01-01-0001',
  '02-29-2024',
  '12-31-9999',
];

/** Returns a plan with one service for each text. */
function extremePlan(): Plan {
  const suffix = unique();
  const plan = planNumber(suffix);
  const linkedPlanServices = texts.map((text, i) => {
    const [service = expect.unreachable()] = planNumber(`${suffix}-${i}`).linkedPlanServices;
    const { linkedService, planserviceCostShares: share } = service;
    // Ids allow no control characters.
    const objectId = `${text.slice(0, 60).replaceAll(/\p{Cc}/gu, 'c')}-${suffix}-${i}`;
    return {
      ...service,
      objectId,
      linkedService: { ...linkedService, name: text },
      planserviceCostShares: { ...share, copay: amounts[i % amounts.length] ?? 0 },
    };
  });
  return { ...plan, linkedPlanServices };
}

/** Writes a plan, and waits until it is searchable. Returns its documents in the index, by id. */
async function write(plan: Plan): Promise<Map<string, Record<string, unknown>>> {
  const headers = await authorize({ org: plan._org });
  const stored = JSON.parse(JSON.stringify(plan));
  const response = await call('POST', '/v1/plans', { body: plan, headers });
  expect([response.status, await response.json()]).toEqual([201, stored]);
  const path = response.headers.get('location') ?? '';
  expect(await (await call('GET', path, { headers })).json()).toEqual(stored);
  let state = '';
  await until(`${JSON.stringify(plan.objectId)} is indexed`, 280_000, async () => {
    // `Indexing` in the contract.
    const indexing = await (await call('GET', `${path}/indexing`, { headers })).json();
    state = (indexing as { state: string }).state;
    return state !== 'pending';
  });
  expect(state).toBe('searchable');
  const query = { term: { planId: plan.objectId } };
  // By the documentation of Elasticsearch's search API.
  const { hits } = (await send('POST', `/${alias}/_search`, { size: 10_000, query })) as {
    hits: { hits: { _id: string; _source: Record<string, unknown> }[] };
  };
  const documents = new Map(hits.hits.map(({ _id, _source }) => [_id, _source]));
  expect([...documents.keys()].sort()).toEqual(listIds(plan));
  return documents;
}

test('extreme texts, amounts, and IDs are indexed unchanged', async () => {
  const plan = extremePlan();
  const documents = await write(plan);
  for (const { linkedService, planserviceCostShares: share } of plan.linkedPlanServices) {
    expect(documents.get(linkedService.objectId)?.['name']).toBe(linkedService.name);
    expect(documents.get(share.objectId)?.['copay']).toBe(share.copay + 0);
  }
});

test('extreme organizations, plan types, and dates are indexed unchanged', async () => {
  const short = texts.filter((text) => !/\p{Cc}/u.test(text)).map((text) => text.slice(0, 64));
  for (const [i, creationDate] of days.entries()) {
    const _org = [...`${short[i]}org`, ...'\u{10FFFD}'.repeat(255)].slice(0, 60).join('');
    const plan = JSON.parse(
      JSON.stringify(planNumber(unique())).replaceAll('"example.com"', JSON.stringify(_org)),
    );
    const planType = short.at(-i - 1) ?? '';
    const documents = await write({ ...plan, planType, creationDate });
    expect(documents.get(plan.objectId)).toMatchObject({ _org, planType, creationDate });
  }
});

test('a plan with an ID of the maximum length is indexed', async () => {
  const start = unique();
  const objectId = start + '\u{10FFFD}'.repeat(maxIdLength - start.length);
  await write({ ...planNumber(unique()), objectId });
});

test('a repair finds the documents of a plan whose ID contains commas', async () => {
  const client = openSearch((process.env['ELASTICSEARCH_URLS'] ?? '').split(','), 20_000);
  try {
    for (const start of ['a,b', ' e', 'f,', '_all']) {
      const plan = { ...planNumber(unique()), objectId: `${start},${unique()}` };
      await write(plan);
      const found = (await findDocuments(client, alias, [plan.objectId])).get(plan.objectId) ?? [];
      expect(found.map(({ id }) => id).sort()).toEqual(listIds(plan));
    }
  } finally {
    await client.close();
  }
});
