import { expect, test } from 'bun:test';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { commit } from '../../../src/store/commit.ts';
import { readIndexing, readPlan } from '../../../src/store/reads.ts';
import { expectFinished, startRebuild } from '../../../test/rebuild/rebuilds.ts';
import { everyone, request } from '../../../test/store/own-store.ts';
import { atEnd } from '../../../test/support/at-end.ts';
import { deleteIndices, send } from '../../../test/support/indices.ts';
import { scrape } from '../../../test/support/metrics.ts';
import { startPlanbase, waitMs } from '../../../test/support/own-planbase.ts';
import { authorize, call, until } from '../../../test/support/planbase.ts';
import { listIds, planNumber, unique } from '../../../test/support/plans.ts';
import { startRedis } from '../../../test/support/redis.ts';

/* Markets in memory stay whole and current. One API process writes, and another quotes. */
const planbase = await startPlanbase();
const { redis } = planbase.redis.store;
const startReader = () =>
  planbase.start('api', { BUN_OPTIONS: '--preload=./test/support/skipping-clock.ts' });
let reader = await startReader();
const [harris, dallas] = ['48201', '48113'];

/** An organization of its own. Its quotes send the token of its last write. */
async function openOrg() {
  const org = `${crypto.randomUUID()}.example`;
  const authorization = await authorize({ org });
  const headers = { ...authorization };
  const write = async (method: string, path: string, body?: object, conditions = {}) => {
    const base = planbase.roles.api.url;
    const response = await call(method, path, { base, body, headers: { ...authorization, ...conditions } });
    expect(response.status).toBeLessThan(300);
    headers['change-token'] = response.headers.get('change-token');
  };
  const toPremiums = (price: number, counties: string[]) => [
    { ratingArea: 1, counties, prices: { 0: price } },
  ];
  const post = (more = {}, base = reader.url) =>
    call('POST', '/v1/quotes', {
      base,
      headers,
      body: { county: harris, income: 30000, people: [{ age: 40 }], ...more },
    });
  const quote = async (more = {}, base = reader.url) => (await post(more, base)).json();
  return {
    org,
    headers,
    post,
    quote,
    premiums: async (more = {}, base = reader.url) =>
      (await quote(more, base)).items.map(({ premium }) => premium),
    async create(price: number, counties = [harris], planYear = 2026, more = {}) {
      const plan = JSON.parse(JSON.stringify(planNumber(unique())).replaceAll('example.com', org));
      await write('POST', '/v1/plans', {
        ...plan,
        planYear,
        metalLevel: 'Silver',
        ehbShare: 1,
        premiums: toPremiums(price, counties),
        ...more,
      });
      return more.objectId ?? plan.objectId;
    },
    change: (id: string, price: number, counties = [harris]) =>
      write(
        'PATCH',
        `/v1/plans/${id}`,
        { premiums: toPremiums(price, counties) },
        { 'if-match': '*', 'content-type': 'application/merge-patch+json' },
      ),
    remove: (id: string) => write('DELETE', `/v1/plans/${id}`, undefined, { 'if-match': '*' }),
    declare: (objectIds: string[], counties?: string[]) =>
      write('PATCH', '/v1/markets/TX/2026', { benchmarkPlans: [{ kind: 'silver', objectIds, counties }] }),
  };
}

const countLoads = async (url = reader.url) => (await scrape(url)).value('planbase_market_loads_total');

test('a quote has each confirmed change, without loading the market again', async () => {
  const { create, change, remove, premiums } = await openOrg();
  const id = await create(500, [harris, dallas]);
  expect([await premiums(), await premiums({ county: dallas })]).toEqual([[500], [500]]);
  const loads = await countLoads();
  for (let price = 501; price < 520; price++) {
    await change(id, price, [harris, dallas]);
    expect([await premiums(), await premiums({ county: dallas })]).toEqual([[price], [price]]);
  }
  const other = await create(400);
  await change(id, 600, [dallas]);
  expect([await premiums(), await premiums({ county: dallas })]).toEqual([[400], [600]]);
  await remove(other);
  expect(await premiums({ planYear: 2026 })).toEqual([]);
  expect(await countLoads()).toBe(loads);

  await create(700, [dallas], 2027);
  expect(await premiums({ county: dallas })).toEqual([700]);
});

test('a first quote is the same as later ones, although it leaves rare variants for later', async () => {
  const { org, create, declare, quote } = await openOrg();
  const add = (name, variant, price) =>
    create(price, [harris], 2026, { objectId: `${org}:${name}-${variant}:2026`, attributes: { variant } });
  const ids = [];
  for (const variant of ['00', '01', '02', '03', '05']) ids.push(await add('A', variant, 500));
  await add('WITHOUT-STANDARD', '02', 600);
  await planbase.untilAtRest();
  const ask = async (more = {}) => {
    const { url, stop } = await planbase.start('api');
    const first = await quote({ planYear: 2026, ...more }, url);
    await until('the county is complete', waitMs, async () => (await countLoads(url)) >= 3);
    expect(await quote({ planYear: 2026, ...more }, url)).toEqual(first);
    const loads = await countLoads(url);
    await stop();
    return { ...first, loads, variants: first.items.map(({ objectId }) => objectId.slice(-7, -5)) };
  };
  await declare([ids[1]]);
  expect(await ask()).toMatchObject({ variants: ['05'], leftOutTotal: 1, loads: 3 });
  const tribal = { people: [{ age: 40, isTribalMember: true }] };
  expect(await ask(tribal)).toMatchObject({ variants: ['02', '02'], loads: 3 });
  await declare(ids);
  expect(await ask()).toMatchObject({ subsidy: { benchmark: 500 } });
});

async function skipAnHour(): Promise<void> {
  const countHours = () => reader.log().filter(({ msg }) => msg === 'an hour has passed').length;
  const before = countHours();
  reader.signal('SIGUSR2');
  await until('an hour has passed', waitMs, async () => countHours() > before);
}

test('a county that nobody has used for hours follows its plans, without another load', async () => {
  const { create, change, remove, premiums } = await openOrg();
  const [changed, deleted] = [await create(500), await create(600), await create(700)];
  expect(await premiums()).toEqual([500, 600, 700]);
  const loads = await countLoads();
  await skipAnHour();
  await change(changed, 510);
  await remove(deleted);
  await create(400);
  await planbase.untilAtRest();
  await skipAnHour();
  expect(await premiums()).toEqual([400, 510, 700]);
  expect(await countLoads()).toBe(loads);
});

test('a county that was loaded from a damaged index gets its plans and years after the repair', async () => {
  const { create, premiums } = await openOrg();
  const [, ...lost] = [await create(500), await create(600), await create(700, [harris], 2027)];
  await planbase.untilAtRest();
  // A filter hides the plans and gives them back without a change in the stream, which would update the county.
  const [index, alias] = [await planbase.index(), planbase.names.plans];
  const { aliases } = (await send('GET', `/${index}/_alias`))[index];
  const setAlias = (more = {}) =>
    send('POST', '/_aliases', { actions: [{ add: { index, alias, ...aliases[alias], ...more } }] });
  await planbase.roles['search-consumer'].stop();
  try {
    await setAlias({ filter: { bool: { must_not: { terms: { objectId: lost } } } } });
    expect(await premiums()).toEqual([500]);
    await setAlias();
    expect(await premiums()).toEqual([500]);
    await skipAnHour();
    // The first quotes start the comparison, and do not wait for it.
    expect(await premiums()).toEqual([500]);
    await until('the county is loaded again', waitMs, async () =>
      Bun.deepEquals([await premiums({ planYear: 2026 }), await premiums()], [[500, 600], [700]]),
    );
  } finally {
    await planbase.replace('search-consumer');
  }
});

test('a process quotes its own writes without a token, and refuses a token that no write has had', async () => {
  const { create, change, declare, quote, post, headers } = await openOrg();
  const id = await create(500);
  for (let price = 501; price < 510; price++) {
    await change(id, price);
    await declare(price % 2 === 0 ? [id] : [id, 'never-stored']);
    delete headers['change-token'];
    const { items, subsidy } = await quote({}, planbase.roles.api.url);
    expect([items[0].premium, subsidy.status]).toEqual([
      price,
      price % 2 === 0 ? 'estimated' : 'no-benchmark',
    ]);
  }
  headers['change-token'] = '9000000000000000';
  expect((await post()).status).toBe(400);
});

test.each([
  ['a county', [harris]],
  ['the whole state', undefined],
])('a deleted plan that is declared for %s ends the credit', async (_, counties) => {
  const { create, remove, declare, quote } = await openOrg();
  const ids = [await create(500), await create(520), await create(540)];
  if (counties === undefined) ids.push(await create(100, [dallas]));
  await declare(ids, counties);
  expect((await quote()).subsidy).toMatchObject({ status: 'estimated', benchmark: 520 });
  await remove(ids.at(-1));
  expect((await quote()).subsidy).toMatchObject({ status: 'no-benchmark', reason: 'missing-plan' });
});

test('a first quote is whole while the index is behind', async () => {
  const { create, change, remove, premiums } = await openOrg();
  const [moved, deleted] = [await create(100, [dallas]), await create(200), await create(300)];
  await planbase.untilAtRest();
  await planbase.roles['search-consumer'].stop();
  try {
    await change(moved, 110);
    await remove(deleted);
    await create(400);
    expect([await premiums(), await premiums({ county: dallas })]).toEqual([[110, 300, 400], []]);
  } finally {
    await planbase.replace('search-consumer');
  }
  await planbase.untilAtRest();
});

test('no reader of the index answers with fewer plans while a lost index is refilled', async () => {
  const { create, headers } = await openOrg();
  const ids = [await create(500), await create(600)];
  await planbase.untilAtRest();
  await planbase.roles['search-consumer'].stop();
  await send('DELETE', `/${await planbase.index()}`);
  // It creates the new index, and dies before it writes a plan.
  await planbase.launch('search-consumer', { FAILPOINT: 'kill after indices.create' }).exited;

  // Without a Change-Token, nothing waits for the plans.
  const options = { base: reader.url, headers: { authorization: headers.authorization } };
  const readAll = () =>
    Promise.all([
      call('GET', '/v1/plans', options),
      call('GET', `/v1/plans?county=${harris}&age=40&sort=premium`, options),
      call('POST', '/v1/search', { ...options, body: {} }),
      call('POST', '/v1/search', { ...options, body: { paged: true } }),
      call('GET', '/v1/suggestions?prefix=y', options),
    ]);
  for (const response of await readAll()) {
    expect([response.url, response.status]).toEqual([response.url, 503]);
    expect((await response.json()).detail).toContain('being refilled');
  }
  expect(await (await call('GET', '/v1/places?q=Harris', options)).json()).toMatchObject({
    mayLackYears: true,
  });
  // These read Redis instead.
  const body = { county: harris, people: [{ age: 40 }] };
  expect(await (await call('POST', '/v1/quotes', { ...options, body })).json()).toMatchObject({ total: 2 });
  const positions = await (await call('GET', '/v1/markets/TX/2026/positions', options)).text();
  const exported = await (await call('GET', '/v1/exports', options)).text();
  for (const id of ids) expect([positions, exported]).toEqual(Array(2).fill(expect.stringContaining(id)));

  await planbase.replace('search-consumer');
  await planbase.untilAtRest();
  const responses = await readAll();
  expect(responses.map(({ status }) => status)).toEqual(responses.map(() => 200));
  expect((await responses[0].json()).items).toHaveLength(2);
});

test('a first quote has a plan that the index has rejected', async () => {
  const { org, create, remove, premiums } = await openOrg();
  const objectId = await create(500);
  await planbase.untilAtRest();
  // The API would refuse this date.
  const stored = await readPlan(planbase.redis.store, everyone, objectId);
  const plan = { ...JSON.parse(stored.body.replace(harris, dallas)), creationDate: 'never' };
  const write = {
    operation: 'replace',
    upsert: true,
    org,
    objects: listIds(plan),
    body: JSON.stringify(plan),
  } as const;
  await commit(planbase.redis.store, request(objectId, write), waitMs);
  await until(
    'the plan has failed',
    waitMs,
    async () => (await readIndexing(planbase.redis.store, everyone, objectId))?.state === 'failed',
  );
  expect([await premiums(), await premiums({ county: dallas })]).toEqual([[], [500]]);
  await remove(objectId);
});

test('a load is whole while plans change', async () => {
  const { create, change, premiums } = await openOrg();
  const counties = Array.from({ length: 20 }, (_, index) => `${48_001 + 2 * index}`);
  const ids = [await create(1, counties), await create(1, counties), await create(1, counties)];
  for (const [index, county] of counties.entries()) {
    await Promise.all([premiums({ county }), ...ids.map((id) => change(id, index + 2, counties))]);
  }
  await create(99, counties);
  for (const county of counties) expect(await premiums({ county })).toEqual([21, 21, 21, 99]);
});

test('the organization with the most memory loses its markets first', async () => {
  const limit = 40_000;
  const { url, stop } = await planbase.start('api', { MARKET_BYTES: `${limit}` });
  const [small, large] = [await openOrg(), await openOrg()];
  const counties = Array.from({ length: 40 }, (_, index) => `${48_001 + 2 * index}`);
  await small.create(300);
  await large.create(500, counties);
  expect(await small.premiums({}, url)).toEqual([300]);
  for (const county of [...counties, counties[0]])
    expect(await large.premiums({ county }, url)).toEqual([500]);
  const metrics = await scrape(url);
  expect(metrics.value('planbase_market_evictions_total')).toBeGreaterThan(0);
  expect(metrics.value('planbase_market_bytes')).toBeLessThanOrEqual(limit);
  expect(await small.premiums({}, url)).toEqual([300]);
  expect(await countLoads(url)).toBe(metrics.value('planbase_market_loads_total'));
  await stop();
});

/** Writes and trims the stream while the quoting process is frozen. */
async function skipChanges(write: () => Promise<void>): Promise<void> {
  reader.signal('SIGSTOP');
  try {
    await write();
    await planbase.untilAtRest();
    await redis.xtrim(planbase.names.changes, 'MAXLEN', 1);
  } finally {
    reader.signal('SIGCONT');
  }
}

/** Replaces Redis by one at the same address that has its data from a replica. */
async function failOver(): Promise<void> {
  const options = ['--repl-diskless-sync-delay', '0', '--replica-serve-stale-data', 'no'];
  const follow = (url: string) => [...options, '--replicaof', '127.0.0.1', new URL(url).port];
  const promote = async ({ store }) => {
    await until('the replica has the data', waitMs, async () =>
      (await store.redis.info('replication')).includes('master_link_status:up'),
    );
    await store.redis.replicaof('NO', 'ONE');
  };
  const { url } = planbase.redis;
  await redis.config('SET', 'repl-diskless-sync-delay', '0');
  const replica = await startRedis(undefined, planbase.names, follow(url));
  await promote(replica);
  await planbase.redis.stop();
  await promote(await startRedis(Number(new URL(url).port), planbase.names, follow(replica.url)));
}

const events = {
  'a rebuild': async () => expectFinished(planbase, await startRebuild(planbase)),
  'the loss of the index': async () => send('DELETE', `/${await planbase.index()}`),
  'a restart': async () => {
    await reader.stop();
    reader = await startReader();
  },
  'a failover': failOver,
};

/**
 * Returns the first quote that is answered. A process that was frozen while it waited for Redis takes
 * that connection for dead, and answers 503 until it has a new one.
 */
async function readFirstQuote(post: () => Promise<Response>) {
  let response: Response;
  await until('a quote is answered', waitMs, async () => {
    response = await post();
    return response.status !== 503;
  });
  return response.json();
}

const readFirstPremiums = async (post: () => Promise<Response>) =>
  (await readFirstQuote(post)).items.map(({ premium }) => premium);

test('quotes are right after a gap in the stream', async () => {
  const { create, change, post, premiums } = await openOrg();
  const [first, second] = [await create(500), await create(600)];
  expect(await premiums()).toEqual([500, 600]);
  await skipChanges(async () => {
    // A read that is already waiting in Redis gets the first change.
    for (const price of [510, 520]) await change(first, price);
    await change(second, 620);
  });
  expect(await readFirstPremiums(post)).toEqual([520, 620]);
  await skipAnHour();
  await skipChanges(async () => {
    for (const price of [530, 540]) await change(first, price);
    await change(second, 640);
  });
  expect(await readFirstPremiums(post)).toEqual([540, 640]);
});

test('a restore takes back the prices of a county that nobody has used for an hour', async () => {
  const { create, change, post, premiums, headers } = await openOrg();
  const id = await create(500);
  await planbase.untilAtRest();
  const folder = await mkdtemp(join(tmpdir(), 'planbase-backup-'));
  atEnd(() => rm(folder, { recursive: true }));
  expect((await planbase.run('backup', folder)).code).toBe(0);
  await change(id, 600);
  expect(await premiums()).toEqual([600]);
  await skipAnHour();
  // Only the quoting process lives through it.
  reader.signal('SIGSTOP');
  try {
    await Promise.all(Object.values(planbase.roles).map(({ stop }) => stop()));
    await redis.flushall();
    await deleteIndices(`${planbase.names.plans}-*`, `${planbase.names.history}*`);
    expect((await planbase.run('restore', folder)).code).toBe(0);
    await Promise.all(Object.keys(planbase.roles).map((role) => planbase.replace(role)));
  } finally {
    reader.signal('SIGCONT');
  }
  delete headers['change-token'];
  await readFirstQuote(post);
  expect(await premiums()).toEqual([500]);
});

test.each(Object.keys(events))('quotes are right after %s', async (name) => {
  const { create, change, declare, post, premiums } = await openOrg();
  const ids = [await create(500, [harris, dallas]), await create(600, [harris, dallas])];
  await declare(ids);
  expect(await premiums()).toEqual([500, 600]);
  await planbase.untilAtRest();
  await events[name]();

  // The first answer counts. Nobody has asked for this county yet.
  const first = await readFirstQuote(() => post({ county: dallas }));
  expect(first).toMatchObject({ total: 2, subsidy: { benchmark: 600 } });
  await change(ids[0], 700);
  expect(await premiums()).toEqual([600, 700]);
});
