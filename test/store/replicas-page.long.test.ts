import { afterAll, expect, test } from 'bun:test';
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Subprocess } from 'bun';
import { readConfig } from '../../src/config.ts';
import { createLogger } from '../../src/lib/log.ts';
import { commit } from '../../src/store/commit.ts';
import { closeStore, openStore } from '../../src/store/connection.ts';
import { checkDurability, listMissingReplicas, listWarnings } from '../../src/store/durability.ts';
import { until } from '../support/until.ts';
import { readRevision, request } from './own-store.ts';

/*
 * Sets up a Redis with replicas as docs/operate/redis.md says, on three loopback addresses instead of three machines.
 */
const page = await Bun.file(new URL('../../docs/operate/redis.md', import.meta.url)).text();
const [, section = ''] = page.split('## Redis with replicas\n');
const [redisConf = '', sentinelConf = '', settings = ''] = [...section.matchAll(/^```\n(.*?)^```$/gms)].map(
  ([, block = '']) => block.replaceAll('10.0.0.', '127.0.0.'),
);
const [, replicaLine = ''] = /`(replicaof .*?)`/.exec(section) ?? [];

const folder = await mkdtemp(join(tmpdir(), 'planbase-replicas-'));
const processes: Subprocess[] = [];
afterAll(async () => {
  for (const each of processes) each.kill('SIGKILL');
  await Promise.all(processes.map(({ exited }) => exited));
  await rm(folder, { recursive: true });
});

/** Starts Redis on a machine. The first two lines of its file have the address of that machine. */
async function start(machine: string, name: string, text: string, ...options: string[]): Promise<Subprocess> {
  const [bind = '', announce = '', ...others] = text.split('\n');
  const own = [bind, announce].map((line) => line.replace('127.0.0.21', machine));
  const home = join(folder, `${machine}-${name}`);
  await mkdir(home);
  await Bun.write(join(home, name), [...own, ...others].join('\n'));
  const started = Bun.spawn(['redis-server', name, ...options], {
    cwd: home,
    stdout: Bun.file(join(home, 'log')),
  });
  processes.push(started);
  return started;
}

test("the manual's setup of Redis replicas survives the loss of the primary", async () => {
  const machines = ['127.0.0.21', '127.0.0.22', '127.0.0.23'];
  const replica = `${redisConf}${replicaLine.replace('10.0.0.', '127.0.0.')}\n`;
  const primary = await start('127.0.0.21', 'redis.conf', redisConf);
  for (const machine of machines.slice(1)) await start(machine, 'redis.conf', replica);
  for (const machine of machines) await start(machine, 'sentinel.conf', sentinelConf, '--sentinel');

  const env = Object.fromEntries(new URLSearchParams(settings.trim().replaceAll('\n', '&')));
  const store = openStore(
    readConfig(env, ['rabbitmqUrl', 'elasticsearchUrls', 'authIssuer']),
    createLogger('test', 'silent'),
  );
  const create = async (plan: string) =>
    readRevision(
      await commit(
        store,
        request(plan, { operation: 'create', idempotency: { key: plan, fingerprint: '', owner: 'o' } }),
        5_000,
      ),
    );
  try {
    await until('both replicas are in sync', 60_000, async () => {
      const durability = await checkDurability(store);
      return durability.replicas?.required === 2 && listMissingReplicas(durability).length === 0;
    });
    expect(listWarnings(await checkDurability(store))).toEqual([]);
    let revision = '';
    await until('a write is confirmed', 60_000, async () => {
      revision = await create('before');
      return true;
    });
    primary.kill('SIGKILL');
    await until('writes are confirmed again', 60_000, async () => (await create('after')) > revision);
    // It was repeated, not written again.
    expect(await create('before')).toBe(revision);
  } finally {
    closeStore(store);
  }
}, 150_000);
