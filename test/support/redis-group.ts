import { inGroups } from '../../src/lib/groups.ts';
import { createLogger } from '../../src/lib/log.ts';
import { commit } from '../../src/store/commit.ts';
import { closeStore, openStore } from '../../src/store/connection.ts';
import { Guard } from '../../src/store/sentinels/guard.ts';
import { groupPath } from './group-path.ts';
import { createRedisContainer, host } from './redis-container.ts';
import { until } from './until.ts';

/** The data is tiny. A delay for each of these keys makes a copy or a load as slow as one of gigabytes. */
const keyCount = 300;
/** Returns the value of `rdb-key-save-delay` or `key-load-delay` with which all keys take this long. */
export const toKeyDelay = (seconds: number) => Math.round((seconds * 1e6) / keyCount);

/**
 * Starts three Redis servers and three Sentinels as Compose does, and connects a store to them, which guards them.
 *
 * @param options those of `createRedisContainer`
 * @param options.isNew whether to return before any replica has its first copy, and without a guard
 */
export async function startRedisGroup(options = {}) {
  const create = (role: string, more = {}) =>
    createRedisContainer(role, { ...options, path: groupPath, ...more });
  const primary = create('server');
  const servers = [primary, create('server', { primary }), create('server', { primary })];
  const sentinels = servers.map(() => create('sentinel', { primary }));
  const redisSentinels = sentinels.map(({ port }) => ({ host, port, password: 'first' }));
  const address = { redisUrl: 'redis://:first@redis', redisSentinels, redisSentinelName: 'planbase' };
  const store = openStore(address, createLogger('test', 'silent'));
  const confirmed: string[] = [];
  let attempts = 0;

  const group = {
    servers,
    sentinels,
    store,
    address,
    confirmed,
    create,
    guard: new Guard(store),
    /** The settings with which a process finds the group. */
    env: {
      REDIS_URL: address.redisUrl,
      REDIS_SENTINELS: sentinels.map(({ port }) => `:first@${host}:${port}`).join(','),
    },
    /** Creates a plan. Returns whether that is confirmed. */
    async write(): Promise<boolean> {
      const plan = `plan-${attempts++}`;
      const content = { plan, org: 'o', objects: [plan], body: '{}' };
      const request = { operation: 'create', caller: { all: true }, actor: '', trace: '', ...content };
      const answer = await commit(store, request, 1_000).catch(() => undefined);
      if (answer?.outcome === 'committed') confirmed.push(plan);
      return answer?.outcome === 'committed';
    },
    untilWritable: () => until('a write is confirmed', 120_000, group.write),
    /** Waits until both replicas follow the primary, and every Sentinel knows that it can promote them. */
    untilWhole: () =>
      until('the Sentinels can promote both replicas', 120_000, async () => {
        const current = await group.findPrimary();
        const reports = await Promise.all(servers.filter((each) => each !== current).map(group.readReports));
        const isReady = (report) =>
          `${report.flags} ${report['master-link-status']} ${report['slave-priority']}` === 'slave ok 100';
        const quorum = await sentinels[0].ask('sentinel', 'ckquorum', 'planbase');
        const isFollowed = await current.has(/state=online.*state=online/s);
        return isFollowed && reports.flat().every(isReady) && quorum.startsWith('OK 3');
      }),
    /** Returns the confirmed writes that a server lacks. */
    async listLost(server): Promise<string[]> {
      await until('the server has loaded its data', 60_000, () => server.has(/^loading:0/m));
      const kept = new Set(await server.ask('zrange', '{planbase}:plans', 0, -1));
      return confirmed.filter((id) => !kept.has(id));
    },
    /** Returns the server that the first Sentinel names. */
    async findPrimary() {
      const [, port] = await sentinels[0].ask('sentinel', 'get-master-addr-by-name', 'planbase');
      return servers.find((server) => `${server.port}` === port);
    },
    /** Returns what each Sentinel reports of a replica. */
    readReports: (replica) =>
      Promise.all(
        sentinels.map(async (sentinel) => {
          const answer = await sentinel.ask('sentinel', 'replicas', 'planbase');
          const reports = answer.map((pairs) => Object.fromEntries(inGroups(pairs, 2)));
          return reports.find(({ port }) => port === `${replica.port}`);
        }),
      ),
    async [Symbol.asyncDispose]() {
      await group.guard.stop();
      closeStore(store);
      await Promise.all([...servers, ...sentinels].map((each) => each.remove()));
    },
  };

  try {
    if (options.isNew) await group.guard.stop();
    await Promise.all(servers.map((server) => server.start()));
    // The Sentinels would otherwise find the replicas only after ten seconds.
    await until('the replicas wait', 60_000, () => primary.has(/^slave1:/m));
    await Promise.all(sentinels.map((sentinel) => sentinel.start()));
    if (options.isNew) return group;
    await group.untilWritable();
    const filler = Array.from({ length: keyCount }, (_, key) => [
      `filler:${key}`,
      crypto.getRandomValues(Buffer.alloc(1_100)),
    ]);
    await primary.ask('mset', ...filler.flat());
    await group.untilWhole();
    return group;
  } catch (error) {
    await group[Symbol.asyncDispose]();
    throw error;
  }
}
