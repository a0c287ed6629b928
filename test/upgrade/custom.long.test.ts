/** From 1.4.0 to this version and back, while an API of each runs. Each test continues where the previous one ended. */
import { describe, expect, test } from 'bun:test';
import { makeExampleMarket } from '../../cli/examples/market.ts';
import { atEnd, makeFolder } from '../support/at-end.ts';
import { runCommand } from '../support/command.ts';
import { everyKind } from '../support/custom.ts';
import { call, indexingState, instance, until } from '../support/planbase.ts';
import { launchRole, startApi } from '../support/role.ts';
import { openStack } from '../support/stack.ts';
import { isInClone, unpackService } from './unpack-service.ts';

const commit = '7ae2c6ea';
const waitMs = 120_000;

const specialist = { term: { code: 'specialist' } };
const releasedSearches = [
  { sort: ['objectId'], size: 100 },
  { query: { bool: { must_not: specialist } }, sort: ['objectId'] },
  { query: specialist, sort: ['objectId'] },
  { query: { term: { 'attributes.variant': '01' } }, sort: ['planCostShares.deductible', 'objectId'] },
  { query: { has_child: { type: 'benefit', query: specialist, inner_hits: {} } }, sort: ['objectId'] },
  {
    size: 0,
    aggs: { benefits: { nested: { path: 'benefits' }, aggs: { sum: { sum: { field: 'benefits.copay' } } } } },
  },
];
const lists = ['include=total&facets=metalLevel', 'service=specialist&sort=serviceCopay', 'q=specialist'];
const newPaths = ['custom.starRating', 'benefits.custom.starRating', 'premiums.ratingArea', 'ehbShare'];

async function startVersions() {
  const released = makeFolder();
  await unpackService(commit, released);
  const stack = await openStack({ LEASE_MS: '3000' }, released);
  atEnd(stack.stop);
  const [former] = await Promise.all(['api', 'relay', 'search-consumer'].map((role) => stack.start(role)));
  return { released, stack, former, current: await startApi(stack.settings) };
}

const { released, stack, former, current } = isInClone(commit) ? await startVersions() : {};
const plans = makeExampleMarket('example.com')
  .filter(({ attributes }) => attributes.variant === '01')
  .slice(0, 3);
const [plan, other] = plans;

async function write({ url: base }, method: string, { objectId }, body, headers = { 'if-match': '*' }) {
  const { status } = await call(method, `/v1/plans/${objectId}`, { base, body, headers });
  await until(
    'the plan is searchable',
    waitMs,
    async () => (await indexingState(objectId, base)) === 'searchable',
  );
  return status;
}

/** Leaves out what differs between two right answers. */
async function askReleased({ url: base }) {
  const responses = [];
  for (const body of releasedSearches) responses.push(await call('POST', '/v1/search', { base, body }));
  for (const query of lists) responses.push(await call('GET', `/v1/plans?${query}`, { base }));
  const texts = await Promise.all(responses.map((response) => response.text()));
  expect(texts.filter((_, at) => !responses[at].ok)).toEqual([]);
  const varying = ['tookMs', 'score', 'revision', 'etag'];
  return texts.map((text) => JSON.parse(text, (name, value) => (varying.includes(name) ? undefined : value)));
}

async function findPlansWith(field: string) {
  const body = { query: { range: { [field]: { gte: 0 } } } };
  return (await call('POST', '/v1/elastic/plans/_search', { base: current.url, body })).json();
}

describe.skipIf(!isInClone(commit))('an upgrade from 1.4.0', () => {
  let answersOfRelease: unknown[];

  async function expectReleasedAnswers(): Promise<void> {
    for (const api of [former, current]) expect(await askReleased(api)).toEqual(answersOfRelease);
    expect(await findPlansWith('benefits.copay')).toMatchObject({ hits: { total: { value: plans.length } } });
  }

  async function expectNewPathsRefused(): Promise<void> {
    for (const path of newPaths) {
      const { status, error } = await findPlansWith(path);
      expect({ path, status }).toEqual({ path, status: 503 });
      expect(error.reason).toContain(path);
      expect(error.reason).toContain('rebuil');
    }
  }

  test('on the old index, old searches work, and new paths get 503 with the reason', async () => {
    for (const each of plans)
      expect(await write(former, 'PUT', each, each, { 'if-none-match': '*' })).toBe(201);
    answersOfRelease = await askReleased(former);
    const benefits = [{ objectId: plan.benefits[0].objectId, custom: everyKind }];
    expect(await write(current, 'PATCH', plan, { custom: everyKind, benefits })).toBe(200);
    await expectReleasedAnswers();
    await expectNewPathsRefused();
  });

  test('after one rebuild, new paths work, and both versions answer old searches as before', async () => {
    atEnd(launchRole('search-consumer', stack.settings).stop);
    expect(await runCommand(['rebuild'], stack.settings, instance.root)).toMatchObject({ code: 0 });
    await until(
      'the API knows the index',
      waitMs,
      async () => (await findPlansWith('ehbShare')).status !== 503,
    );
    // The new consumer indexes what the old API writes.
    for (const ehbShare of [0.5, other.ehbShare])
      expect(await write(former, 'PATCH', other, { ehbShare })).toBe(200);
    const found = await Promise.all(newPaths.map(findPlansWith));
    expect(found.map(({ hits }) => hits.total.value)).toEqual([1, 1, plans.length, plans.length]);
    await expectReleasedAnswers();
  });

  test('after going back, 1.4.0 searches as before, and edits a plan once its custom fields are gone', async () => {
    expect(await runCommand(['rebuild'], stack.settings, released)).toMatchObject({ code: 0 });
    expect(await write(former, 'PATCH', plan, { ehbShare: 0.5 })).toBe(422);
    expect(await write(former, 'PUT', plan, plan)).toBe(200);
    await expectReleasedAnswers();
    await expectNewPathsRefused();
    expect(await write(former, 'PATCH', plan, { ehbShare: 0.5 })).toBe(200);
  });
});
