import { beforeEach, expect, test } from 'bun:test';
import { Redis } from 'ioredis';
import { createLogger } from '../../src/lib/log.ts';
import { raiseBarrier } from '../../src/store/barrier.ts';
import { readRecent } from '../../src/store/cache/recent.ts';
import { commit } from '../../src/store/commit.ts';
import { closeStore, openBlocking, openStore, untilReady } from '../../src/store/connection.ts';
import { checkDurability, listWarnings } from '../../src/store/durability.ts';
import { readHead } from '../../src/store/feed/exports.ts';
import { readDeclaration, writeDeclaration } from '../../src/store/markets.ts';
import { readMemory } from '../../src/store/memory.ts';
import { readPlan } from '../../src/store/reads.ts';
import { atEnd } from '../support/at-end.ts';
import { freePort, startRedis } from '../support/redis.ts';
import { countCalls } from '../support/redis-stats.ts';
import { until } from '../support/until.ts';
import { everyone, readRevision, request } from './own-store.ts';

const port = freePort();
// By default, the first synchronisation waits five seconds for more replicas.
const primary = await startRedis(port, undefined, ['--repl-diskless-sync-delay', '0']);
const replica = await startRedis(undefined, undefined, ['--replicaof', '127.0.0.1', `${port}`]);
const address = { redisUrl: primary.url, redisReplicas: 1 };
const logger = createLogger('test', 'silent');
const store = openStore(address, logger);
const blocking = openBlocking(address, logger);
await Promise.all([untilReady(store.redis, 60_000), untilReady(blocking, 60_000)]);
const freeze = () => process.kill(replica.pid, 'SIGSTOP');
const thaw = () => process.kill(replica.pid, 'SIGCONT');
const untilHeld = () =>
  until('an answer is held back', 5_000, async () =>
    /cmd=wait/.test(String(await primary.store.redis.client('LIST'))),
  );
/** Nobody listens there. */
const silentPort = freePort();

beforeEach(async () => {
  await until('the replica follows', 20_000, async () =>
    (await primary.store.redis.info('replication')).includes('state=online'),
  );
});

atEnd(() => {
  thaw();
  blocking.disconnect();
  closeStore(store);
});

const create = (plan: string) =>
  request(plan, { operation: 'create', idempotency: { key: plan, fingerprint: '', owner: 'o' } });

/** Returns the result or the error. A call may fail before the test awaits it, which would be an unhandled rejection. */
const outcomeOf = (call: Promise<unknown>) => call.catch((error) => error);

/** Makes the primary a replica until this call is rejected. */
async function expectDemoted(call: () => Promise<unknown>, code: string): Promise<void> {
  await primary.store.redis.replicaof('127.0.0.1', silentPort);
  try {
    expect(await outcomeOf(call())).toMatchObject({ code });
  } finally {
    await primary.store.redis.replicaof('NO', 'ONE');
  }
}

test('without replicas, a commit sends no WAIT', async () => {
  const before = await countCalls(primary.store.redis, 'wait');
  readRevision(await commit(primary.store, create('alone'), 5_000));
  expect(await countCalls(primary.store.redis, 'wait')).toBe(before);
});

test('a write is confirmed only when the replica has it', async () => {
  freeze();
  const write = commit(store, create('p'), 500);
  await expect(write).rejects.toMatchObject({ code: 'outcome-unknown' });
  thaw();
  const outcome = await commit(store, create('p'), 5_000);
  expect(outcome).toMatchObject({ outcome: 'committed', replayed: true });
  const revision = readRevision(outcome);
  await until(
    'the replica has the plan',
    5_000,
    async () => (await replica.store.redis.hget('{planbase}:plan:p', 'revision')) === revision,
  );
});

test('nobody reads a write that the replica lacks', async () => {
  freeze();
  // Another process has written it, and crashed before it was replicated.
  readRevision(await commit(primary.store, create('unsafe'), 5_000));
  const recent = { names: store.names, unreadable: store.unreadable, runBytes: 1_000_000, plansBytes: 0 };
  const reads = [readPlan(store, everyone, 'unsafe'), readHead(store), readRecent(blocking, recent)];
  const results = await Promise.allSettled(reads);
  expect(results.map(({ status }) => status)).toEqual(['rejected', 'rejected', 'rejected']);
  thaw();
  expect(await readPlan(store, everyone, 'unsafe')).toMatchObject({ body: '{}' });
});

test('a read fails if its connection is lost while it waits for the replica', async () => {
  freeze();
  const read = outcomeOf(readPlan(store, everyone, 'p'));
  await untilHeld();
  await primary.store.redis.client('KILL', 'TYPE', 'normal', 'SKIPME', 'yes');
  expect(await read).toMatchObject({ code: 'unavailable' });
  thaw();
});

test('a primary that has become a replica is unavailable', () =>
  expectDemoted(() => readPlan(store, everyone, 'p'), 'unavailable'));

test('a primary that becomes a replica confirms no write that it holds', async () => {
  freeze();
  const write = outcomeOf(commit(store, create('held'), 2_000));
  await untilHeld();
  await expectDemoted(() => write, 'outcome-unknown');
  thaw();
});

test.each(['publish', 'wait'])(
  'a stored write has an unknown outcome if Redis refuses %s',
  async (command) => {
    const market = { org: 'o', state: 'TX', year: 2027 };
    await primary.store.redis.acl('SETUSER', 'default', `-${command}`);
    try {
      expect(await outcomeOf(commit(store, create(command), 60_000))).toMatchObject({
        code: 'outcome-unknown',
        cause: { reason: 'redis: NOPERM' },
      });
      const check = request(command, { operation: 'check', ifMatch: '*' });
      expect(await outcomeOf(commit(store, check, 60_000))).toMatchObject({ code: 'unavailable' });
      const declared = writeDeclaration(store, market, { optionalPlans: [command] });
      expect(await outcomeOf(declared)).toMatchObject({ code: 'outcome-unknown' });
      // A read has no outcome, and still says that an operator must act.
      const read = await outcomeOf(readPlan(store, everyone, command));
      expect(read).toMatchObject({ code: 'unavailable', message: expect.stringContaining('an operator') });
    } finally {
      await primary.store.redis.acl('SETUSER', 'default', `+${command}`);
    }
    expect(await readPlan(store, everyone, command)).toMatchObject({ body: '{}' });
    expect(await readDeclaration(store, market)).toEqual({ optionalPlans: [command] });
  },
);

/** Creates a plan on a connection of its own, and calls `disturb` between the commit and the barrier's commands. */
async function createDisturbed(plan: string, deadlineMs: number, disturb) {
  const own = openStore(primary.url, logger);
  await untilReady(own.redis, 60_000);
  let disturbed: Promise<unknown> | undefined;
  raiseBarrier(own.redis, async () => {
    // Redis answers in order, so the commit's answer has arrived after this one.
    disturbed ??= own.redis.ping().then(() => disturb(own));
    await disturbed;
    return { required: 1, known: 1 };
  });
  try {
    return await outcomeOf(commit(own, create(plan), deadlineMs));
  } finally {
    closeStore(own);
  }
}

test('a stored write has an unknown outcome if a script keeps Redis busy at the barrier', async () => {
  const { redis } = primary.store;
  const other = new Redis(primary.url);
  await other.config('SET', 'busy-reply-threshold', 1);
  let script: Promise<unknown> | undefined;
  const outcome = await createDisturbed('busy', 60_000, async () => {
    script = outcomeOf(other.eval('while true do end', 0));
    await until('Redis is busy', 20_000, async () => /BUSY/.test(String(await outcomeOf(redis.ping()))));
  });
  await redis.script('KILL');
  await script;
  await other.config('SET', 'busy-reply-threshold', 5_000);
  other.disconnect();
  expect(outcome).toMatchObject({ code: 'outcome-unknown' });
  expect(await readPlan(store, everyone, 'busy')).toMatchObject({ body: '{}' });
});

test('a stored write has an unknown outcome if its connection ends before the barrier sends anything', async () => {
  // A connection to a former primary is ended while its replicas are counted.
  expect(await createDisturbed('cut', 2_000, closeStore)).toMatchObject({ code: 'outcome-unknown' });
  expect(await readPlan(store, everyone, 'cut')).toMatchObject({ body: '{}' });
});

test('a write that was never sent is unavailable, even if the barrier fails first', async () => {
  const own = openStore(`redis://127.0.0.1:${silentPort}`, logger);
  raiseBarrier(own.redis, () => Promise.reject(new Error('no replicas could be counted')));
  const declared = writeDeclaration(own, { org: 'o', state: 'TX', year: 2027 }, { optionalPlans: [] });
  const outcome = await outcomeOf(declared);
  closeStore(own);
  expect(outcome).toMatchObject({ code: 'unavailable' });
});

test('warns of a small backlog and of min-replicas-to-write', async () => {
  await untilReady(store.redis, 60_000);
  await primary.store.redis.config('SET', 'min-replicas-to-write', 1);
  const warnings = listWarnings(await checkDurability(store));
  expect(warnings).toContainEqual(expect.stringContaining('repl-backlog-size'));
  expect(warnings).toContainEqual(expect.stringContaining('Set min-replicas-to-write 0'));
  await primary.store.redis.config('SET', 'min-replicas-to-write', 0);
});

test("the writes that wait for a replica's copy do not count as used memory", async () => {
  const { redis } = primary.store;
  // The backlog does count, and Valkey's is larger by default.
  await redis.config('SET', 'repl-backlog-size', '1mb');
  const before = await readMemory(primary.store);
  freeze();
  try {
    for (let count = 0; count < 40; count++) await redis.set('large', Buffer.alloc(1e6));
    expect((await readMemory(primary.store)).usedBytes - before.usedBytes).toBeLessThan(10e6);
  } finally {
    thaw();
  }
});
