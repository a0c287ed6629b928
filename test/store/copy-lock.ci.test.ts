/*
 * No engine promises that its delay of full copies is a lock. `--newer-engines` repeats this on each supported one.
 */
import { expect } from 'bun:test';
import { openDelayS } from '../../src/store/sentinels/server.ts';
import { atEnd } from '../support/at-end.ts';
import { groupPath, groupTest } from '../support/group-path.ts';
import { createRedisContainer, host } from '../support/redis-container.ts';
import { until } from '../support/until.ts';

groupTest('a locked primary gives no copy by any path, until its delay is lifted', async () => {
  const primary = createRedisContainer('server', { path: groupPath });
  const replicas = [1, 2].map(() => createRedisContainer('server', { path: groupPath }));
  for (const server of [primary, ...replicas]) atEnd(server.remove);
  await Promise.all([primary, ...replicas].map((server) => server.start()));
  // Redis 8 and Valkey can send a copy over a second connection. Each refuses the other's setting.
  for (const name of ['repl-rdb-channel', 'dual-channel-replication-enabled']) {
    await Promise.all([primary, replicas[0]].map((server) => server.set(name, 'yes')));
    await replicas[1].set(name, 'no');
  }
  for (const replica of replicas) {
    await replica.set('min-replicas-to-write', 0);
    await replica.ask('set', 'own', 'kept');
    await replica.ask('replicaof', host, primary.port);
  }
  const countWaiting = async () =>
    new Set((await primary.ask('info', 'replication')).match(/port=\d+,state=wait_bgsave/g)).size;
  await until('both replicas wait', 60_000, async () => (await countWaiting()) === 2);

  // Redis also looks for waiting replicas whenever a background job ends.
  for (const job of ['bgsave', 'bgrewriteaof']) {
    await primary.ask(job);
    await until(
      'the job has ended',
      60_000,
      async () => !(await primary.has(/(bgsave|rewrite)_in_progress:1/)),
    );
  }
  // Longer than the default delay of five seconds.
  await until('the replicas have waited', 60_000, async () => {
    const clients = await primary.ask('client', 'list', 'type', 'replica');
    return clients.match(/ age=\d+/g).every((age) => Number(age.slice(5)) >= 7);
  });
  expect(await countWaiting()).toBe(2);
  for (const replica of replicas) expect(await replica.ask('get', 'own')).toBe('kept');

  await primary.set('repl-diskless-sync-delay', openDelayS);
  for (const replica of replicas)
    await until('the copy has arrived', 60_000, async () => (await replica.ask('get', 'own')) === null);
});

groupTest('a replica that has restarted never resumes with a primary that lacks its writes', async () => {
  const primary = createRedisContainer('server', { path: groupPath });
  const [ahead, behind] = [1, 2].map(() => createRedisContainer('server', { path: groupPath, primary }));
  for (const server of [primary, ahead, behind]) atEnd(server.remove);
  await Promise.all([primary, ahead, behind].map((server) => server.start()));
  await primary.set('repl-diskless-sync-delay', 0);
  // The start of each file then has a replication ID and an offset, which its later writes do not update.
  for (const replica of [ahead, behind])
    await until('its file has the copy', 60_000, () =>
      replica.has(/aof_rewrite_in_progress:0\s+aof_rewrite_scheduled:0.*link_status:up/s),
    );
  await behind.ask('replicaof', 'no', 'one');
  await until('a write arrives', 60_000, async () => {
    await primary.ask('set', 'later', 'kept');
    return (await ahead.ask('get', 'later')) === 'kept';
  });
  await primary.stop();
  await ahead.start();
  await ahead.ask('replicaof', host, behind.port);
  await until('it has asked', 60_000, () => behind.has(/^slave0:/m));
  expect(await behind.ask('info', 'replication')).not.toContain('state=online');
  expect(await ahead.ask('get', 'later')).toBe('kept');
});
