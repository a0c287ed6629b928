import { afterEach, beforeEach, expect, test } from 'bun:test';
import { blockWrites } from '../crash-points/provocations.ts';
import { readDefinition, send } from '../support/indices.ts';
import { scrape } from '../support/metrics.ts';
import { testWithOwnNodes } from '../support/own-nodes.ts';
import { startPlanbase, waitMs } from '../support/own-planbase.ts';
import { control, until } from '../support/planbase.ts';
import { isStopped } from '../support/role.ts';

const backlog = 5;
const dropping = { DROP_REPLICAS_AT: `${backlog}` };
const planbase = await startPlanbase();
await planbase.createNew(1);

async function readReplicas(index: string) {
  const health = await send('GET', `/_cluster/health/${index}?level=indices`);
  // By the documentation of Elasticsearch's cluster health API.
  const { indices } = health as { indices: Record<string, { status: string; number_of_replicas: number }> };
  const isFilling = JSON.stringify((await readDefinition(index)).mappings).includes('isFilling');
  return { count: indices[index]?.number_of_replicas, status: indices[index]?.status, isFilling };
}

function untilReplicas(count: number): Promise<void> {
  return until(`the index has ${count} replicas`, waitMs, async () =>
    Bun.deepEquals(await readReplicas(await planbase.index()), { count, status: 'green', isFilling: false }),
  );
}

/** Writes plans that stay pending until `release`. */
async function makeBacklog() {
  const live = await planbase.index();
  const release = await blockWrites(live);
  return { live, release, plans: await planbase.createNew(backlog) };
}

beforeEach(async () => {
  await planbase.untilAtRest();
  await until(
    'the index is filled',
    waitMs,
    async () => !(await readReplicas(await planbase.index())).isFilling,
  );
  // Not the default, which an index would get if its own number were forgotten.
  await send('PUT', `/${await planbase.index()}/_settings`, { 'index.number_of_replicas': 2 });
  await untilReplicas(2);
  await planbase.roles['search-consumer'].stop();
});
afterEach(() => planbase.expectConsistent());

test('replicas come back after the backlog, even if the process that dropped them is killed', async () => {
  const { live, release, plans } = await makeBacklog();
  await planbase.launch('search-consumer', { ...dropping, FAILPOINT: 'kill after indices.dropCopies' })
    .exited;
  expect(await readReplicas(live)).toMatchObject({ count: 0, isFilling: true });
  expect(await readReplicas(planbase.names.history)).toMatchObject({ count: 2 });
  await release();
  // Without the setting.
  await planbase.replace('search-consumer');
  await untilReplicas(2);
  await planbase.expectProjected(plans);
});

test('replicas come back if a frozen process drops them after the backlog', async () => {
  const { release } = await makeBacklog();
  const late = planbase.launch('search-consumer', {
    ...dropping,
    FAILPOINT: 'freeze before indices.dropCopies',
  });
  await until('the process is frozen', waitMs, async () => isStopped(late.pid));
  await release();
  await planbase.replace('search-consumer');
  await planbase.untilAtRest();
  late.signal('SIGCONT');
  await until('it has dropped the replicas', waitMs, async () =>
    late.log().some(({ msg }) => msg.startsWith('index replicas dropped')),
  );
  await untilReplicas(2);
  late.signal('SIGKILL');
});

test('replicas come back if the request that drops them arrives after isFilling was cleared', async () => {
  await send('PUT', `/${await planbase.index()}/_settings`, { 'index.auto_expand_replicas': '0-0' });
  await planbase.replace('search-consumer');
  await untilReplicas(2);
});

test('by default, a backlog does not drop the replicas of the index', async () => {
  const { live, release } = await makeBacklog();
  // A process reconciles the indices before it is ready.
  await planbase.replace('search-consumer');
  expect(await readReplicas(live)).toMatchObject({ count: 2, isFilling: false });
  await release();
});

test('the metrics and doctor show dropped replicas', async () => {
  const { release } = await makeBacklog();
  const { url } = await planbase.replace('search-consumer', dropping);
  const look = async () => [
    (await scrape(url)).value('planbase_index_replicas'),
    (await planbase.run('doctor', '--json')).lines.some((line) => line.includes('dropped for a backlog')),
  ];
  expect(await look()).toEqual([0, true]);
  await release();
  await untilReplicas(2);
  expect(await look()).toEqual([2, false]);
});

test('a small backlog does not drop the replicas that a new index has just been given', async () => {
  const { live, release } = await makeBacklog();
  const { _meta: label } = (await readDefinition(live)).mappings;
  await send('PUT', `/${live}/_mapping`, { _meta: { ...label, isFilling: true, copies: 2 } });
  await planbase.replace('search-consumer', { DROP_REPLICAS_AT: `${2 * backlog}` });
  expect(await readReplicas(live)).toMatchObject({ count: 2 });
  await release();
});

testWithOwnNodes(
  'the index is replaced, and no plan is lost, if its node is lost during the backlog',
  async () => {
    const { live, plans } = await makeBacklog();
    await planbase.replace('search-consumer', dropping);
    // Not the node that the tests use.
    const node = 'es03';
    await send('PUT', `/${live}/_settings`, { 'index.routing.allocation.require._name': node });
    await until(`only ${node} has the index`, waitMs, async () => {
      const shards = (await send('GET', `/_cat/shards/${live}?format=json`)) as { node: string }[];
      return shards.every((shard) => shard.node === node);
    });
    await control.stop(node);
    try {
      // The first list that succeeds counts.
      const list = `/v1/plans?${plans.map(({ objectId }) => `objectId=${objectId}`).join('&')}`;
      let listed: unknown;
      await until('a list succeeds', waitMs, async () => {
        const response = await planbase.request('GET', list);
        listed = (await response.json()).items;
        return response.status !== 503;
      });
      expect(listed).toHaveLength(backlog);
      expect(await planbase.index()).not.toBe(live);
      await planbase.expectProjected(plans);
      await untilReplicas(1);
    } finally {
      await control.start(node);
    }
  },
);
