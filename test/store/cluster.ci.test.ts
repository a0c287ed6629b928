import { expect, test } from 'bun:test';
import { createLogger } from '../../src/lib/log.ts';
import { checkRedis } from '../../src/maintenance/doctor/check-redis.ts';
import { readIdempotencyKeys } from '../../src/store/backup.ts';
import { commit } from '../../src/store/commit.ts';
import { closeStore, openBlocking, openStore, untilReady } from '../../src/store/connection.ts';
import { checkDurability, listMissingReplicas } from '../../src/store/durability.ts';
import { ensureGroup, readNew } from '../../src/store/indexing/changes.ts';
import { checkReadiness, readPlan } from '../../src/store/reads.ts';
import { atEnd } from '../support/at-end.ts';
import { meet, startCluster, startNode } from '../support/redis-cluster.ts';
import { until } from '../support/until.ts';
import { everyone, readRevision, request } from './own-store.ts';

const logger = createLogger('test', 'silent');

function open(redisUrl, redisReplicas?) {
  const store = openStore({ redisUrl, redisReplicas }, logger);
  atEnd(() => closeStore(store));
  return store;
}

const create = (store, plan, deadlineMs = 10_000) => {
  const idempotency = { key: plan, fingerprint: '', owner: 'o' };
  return commit(store, request(plan, { operation: 'create', idempotency }), deadlineMs);
};

/** Starts eight writers on two connections. */
function startWriting(url, redisReplicas?) {
  const stores = [open(url, redisReplicas), open(url, redisReplicas)];
  const confirmed = new Map();
  const failures = new Set();
  let [count, isStopped] = [0, false];
  const write = async (store) => {
    while (!isStopped) {
      const plan = `p${count++}`;
      await create(store, plan, 1_000).then(
        (outcome) => confirmed.set(plan, readRevision(outcome)),
        (error) => Bun.sleep(20).then(() => failures.add(error.code ?? error.message)),
      );
    }
  };
  const writers = stores.flatMap((store) => [1, 2, 3, 4].map(() => write(store)));
  const stop = () => {
    isStopped = true;
    return Promise.all(writers);
  };
  atEnd(stop);
  return {
    confirmed,
    failures,
    untilMore() {
      const wanted = confirmed.size + 200;
      return until('more writes are confirmed', 30_000, async () => confirmed.size > wanted);
    },
    /** Stops, and returns the confirmed writes that a node lacks. */
    async findLost({ admin }) {
      await stop();
      const found = await Promise.all(
        [...confirmed.keys()].map((plan) => admin.hget(`{planbase}:plan:${plan}`, 'revision')),
      );
      expect([...failures].filter((code) => code !== 'unavailable' && code !== 'outcome-unknown')).toEqual(
        [],
      );
      return [...confirmed].filter(([, revision], index) => found[index] !== revision);
    },
  };
}

/** Stops replication. Otherwise, a killed primary has nearly always sent everything. */
async function cutOffReplicas({ admin }) {
  await admin.call('ACL', 'SETUSER', 'replica', '-sync', '-psync');
  await admin.client('KILL', 'TYPE', 'replica');
  const readHead = async () => Number(await admin.hget('{planbase}:state', 'head'));
  const head = await readHead();
  await until('the primary has a write of its own', 20_000, async () => (await readHead()) > head);
}

/** The only primary has no others that could elect a successor, so a managed service or an operator does this. */
const takeOver = ({ admin }) => admin.cluster('FAILOVER', 'TAKEOVER');

test('loses no confirmed write when the primary is killed, twice', async () => {
  const [first, second, third] = await startCluster(2);
  // The URL leads to a node that will be gone.
  const writing = startWriting(first.url);
  for (const [primary, successor] of [
    [first, second],
    [second, third],
  ]) {
    await writing.untilMore();
    await cutOffReplicas(primary);
    primary.server.kill('SIGKILL');
    await takeOver(successor);
  }
  await writing.untilMore();
  expect(await writing.findLost(third)).toEqual([]);
  const store = open(third.url);
  await until('the lost nodes are reported', 20_000, async () =>
    listMissingReplicas(await checkDurability(store))
      .join()
      .includes('No Redis replica is in sync'),
  );
});

test('with REDIS_REPLICAS=0, the same failure loses writes, and doctor says so', async () => {
  const [primary, replica] = await startCluster(1);
  const writing = startWriting(replica.url, 0);
  await writing.untilMore();
  await cutOffReplicas(primary);
  await writing.untilMore();
  primary.server.kill('SIGKILL');
  await takeOver(replica);
  await writing.untilMore();
  expect((await writing.findLost(replica)).length).toBeGreaterThan(100);
  const store = open(replica.url, 0);
  await untilReady(store.redis, 10_000);
  expect(await checkRedis(store, replica.url)).toContainEqual({
    part: 'redis',
    problem: expect.stringContaining('a failover loses confirmed writes'),
    fix: expect.stringContaining('Remove REDIS_REPLICAS'),
  });
});

test('loses no confirmed write when a frozen primary is replaced and wakes up', async () => {
  const [primary, replica] = await startCluster(1);
  const writing = startWriting(replica.url);
  await writing.untilMore();
  primary.server.kill('SIGSTOP');
  await takeOver(replica);
  await writing.untilMore();
  primary.server.kill('SIGCONT');
  await until('it follows its successor', 30_000, async () =>
    (await replica.admin.info('replication')).includes('state=online'),
  );
  await writing.untilMore();
  expect(await writing.findLost(replica)).toEqual([]);
});

test('writes, blocking reads and a scan follow a planned failover', async () => {
  const [primary, replica] = await startCluster(1);
  const store = open(replica.url);
  const blocking = openBlocking(replica.url, logger);
  atEnd(() => blocking.disconnect());
  const plans = Array.from({ length: 3_000 }, (_, index) => `p${index}`);
  await Promise.all(plans.map((plan) => create(store, plan, 30_000)));
  await ensureGroup(store);
  const scan = readIdempotencyKeys(store, Number.MAX_SAFE_INTEGER);
  const scanned = [(await scan.next()).value];

  await replica.admin.cluster('FAILOVER');
  await until('the roles have changed', 20_000, async () => (await primary.admin.role())[0] === 'slave');
  readRevision(await create(store, 'after'));
  await until('the blocking connection reads', 20_000, async () =>
    Boolean(await readNew(store, blocking, 'relay', 100, 10)),
  );
  for await (const records of scan) scanned.push(records);
  expect(new Set(scanned.flat().map(({ name }) => name)).size).toBe(plans.length + 1);
});

test('continues without one of two replicas, but not without both', async () => {
  const [primary, ...replicas] = await startCluster(2);
  const store = open(primary.url);
  replicas[0].server.kill('SIGKILL');
  readRevision(await create(store, 'one', 30_000));
  expect((await checkDurability(store)).replicas).toMatchObject({ required: 1, known: 2 });
  replicas[1].server.kill('SIGKILL');
  await until('both have failed', 20_000, async () =>
    /slave,fail.*slave,fail/s.test(await primary.admin.cluster('NODES')),
  );
  const later = open(primary.url);
  await untilReady(later.redis, 10_000);
  await expect(create(later, 'none', 500)).rejects.toMatchObject({ code: 'outcome-unknown' });
  await expect(readPlan(later, everyone, 'none')).rejects.toMatchObject({ code: 'unavailable' });
});

test('reads and deletes without free memory', async () => {
  const [primary] = await startCluster(1);
  const store = open(primary.url);
  await create(store, 'p');
  await primary.admin.config('SET', 'maxmemory', 1);
  expect(await readPlan(store, everyone, 'p')).toMatchObject({ body: '{}' });
  readRevision(await commit(store, request('p', { operation: 'delete', ifMatch: '*' }), 5_000));
});

test.each([
  ['a slot begins to move', (from, to) => from.admin.cluster('SETSLOT', 0, 'MIGRATING', to.id)],
  [
    'another primary has a slot',
    (from, to) => Promise.all([to, from].map(({ admin }) => admin.cluster('SETSLOT', 0, 'NODE', to.id))),
  ],
])('refuses a Redis Cluster once %s', async (_, addShard) => {
  const [primary] = await startCluster(0);
  const store = open(primary.url);
  readRevision(await create(store, 'before'));
  await checkReadiness(store);
  const other = await startNode();
  await meet(other, primary);
  await addShard(primary, other);
  await until('it is not ready', 20_000, () =>
    checkReadiness(store).then(
      () => false,
      (error) => error.message.includes('more than one shard'),
    ),
  );
  await expect(create(store, 'after', 300)).rejects.toMatchObject({ code: 'unavailable' });
  await expect(untilReady(open(primary.url).redis, 3_000)).rejects.toThrow('Use a cluster with one shard');
});
