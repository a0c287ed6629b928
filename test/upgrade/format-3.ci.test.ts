/** The upgrade of docs/operate/upgrade-from-1.md, and the way back, with real processes of both versions. */
import { beforeAll, describe, expect, test } from 'bun:test';
import { join } from 'node:path';
import { readFormat } from '../../src/store/upgrade.ts';
import { atEnd, makeFolder } from '../support/at-end.ts';
import { runCommand } from '../support/command.ts';
import { send } from '../support/indices.ts';
import { newPlan } from '../support/own-planbase.ts';
import { untilAtRest } from '../support/pipeline.ts';
import { until } from '../support/planbase.ts';
import { launchRole, type OwnRole } from '../support/role.ts';
import { openStack } from '../support/stack.ts';
import { request } from './checks.ts';
import { isInClone, lastOfFormat3, unpackService } from './unpack-service.ts';
import { deleteStore } from './way-back.ts';

const roles = ['api', 'relay', 'search-consumer', 'history-consumer'] as const;
const waitMs = 120_000;

const released = makeFolder();
const today = '.';
const backups = makeFolder();
const stack = await openStack({ REFRESH_MS: '100', SWEEP_EVERY_MS: '200' });
const { names, settings } = stack;
const { store } = stack.redis;
const launched: OwnRole[] = [];
const stop = (processes: readonly OwnRole[]) => Promise.all(processes.map((own) => own.stop()));
atEnd(async () => {
  await stop(launched);
  await stack.stop();
});

/** Starts each role of a version. The API comes first. */
function launchAll(folder: string, env = {}): OwnRole[] {
  const processes = roles.map((role) => launchRole(role, { ...settings, ...env }, folder));
  launched.push(...processes);
  return processes;
}

/** Waits until every process is ready, or until every process gives this reason why it is not. */
async function untilAll(processes: readonly OwnRole[], reason?: string): Promise<void> {
  for (const { url } of processes) {
    await until(`${url} says ${reason ?? 'that it is ready'}`, waitMs, async () => {
      const response = await fetch(`${url}/readyz`);
      if (reason === undefined) return response.ok;
      return response.status === 503 && (await response.text()).includes(reason);
    });
  }
}

const create = async ({ url }: OwnRole, plan: object) =>
  (await request(url, 'POST', '/v1/plans', plan)).status;

/** Returns the organization and the ID of each plan that a list finds, once all are searchable. */
async function listPlans({ url }: OwnRole): Promise<string[]> {
  await untilAtRest(waitMs, url);
  const { items } = await (await request(url, 'GET', '/v1/plans')).json();
  return items.map(toName).sort();
}
const toName = ({ _org, objectId }) => `${_org} ${objectId}`;

async function countDocuments(): Promise<number> {
  const indices = `/${names.plans},${names.history}`;
  await send('POST', `${indices}/_refresh`);
  return (await send('GET', `${indices}/_count`)).count;
}

async function expectSuccess(args: readonly string[], folder: string): Promise<void> {
  const { code, lines, errors } = await runCommand(args, settings, folder);
  expect(code, `${lines.join('\n')}\n${errors}`).toBe(0);
}

const [first, second] = [newPlan(), newPlan()];
const twin = JSON.parse(JSON.stringify(first).replaceAll(first._org, 'b.example'));
const backedUp = [first, second].map(toName).sort();

describe.skipIf(!isInClone(lastOfFormat3))('on a store of 1.7.2', () => {
  let old: OwnRole[];

  beforeAll(async () => {
    await unpackService(lastOfFormat3, released);
    old = launchAll(released);
    await untilAll(old);
    expect(await create(old[0], first)).toBe(201);
  });

  test('1.7.2 goes on after this version has refused its settings, the database, and an unsafe Redis', async () => {
    const misconfigured = launchAll(today, { LOG_LEVEL: 'none of them' });
    expect(await Promise.all(misconfigured.map(({ exited }) => exited))).toEqual([1, 1, 1, 1]);

    const elsewhere = launchAll(today, { REDIS_URL: `${settings.REDIS_URL}/99` });
    await untilAll(elsewhere, 'database');
    await stop(elsewhere);

    await store.redis.config('SET', 'appendfsync', 'everysec');
    const refusing = launchAll(today);
    await untilAll(refusing, 'The store keeps format 3');
    expect(await create(refusing[0], second)).toBe(503);
    expect(await create(old[0], second)).toBe(201);
    expect(await listPlans(old[0])).toEqual(backedUp);
    await stop(refusing);
    await store.redis.config('SET', 'appendfsync', 'always');
    expect(await readFormat(store)).toBe(3);
  });

  test("this version's doctor announces the conversion, and both versions back up", async () => {
    expect((await runCommand(['doctor'], settings)).lines.join('\n')).toContain('The store has format 3.');
    await expectSuccess(['backup', join(backups, 'by 1.7.2')], released);
    await expectSuccess(['backup', join(backups, 'by today')], today);
    expect(await readFormat(store)).toBe(3);
  });

  test('after the conversion, 1.7.2 neither writes nor indexes, whether it was running or starts again', async () => {
    const before = await countDocuments();
    const api = launchRole('api', settings);
    launched.push(api);
    await untilAll([api]);
    expect(await create(old[0], newPlan())).toBe(503);
    expect(await create(api, twin)).toBe(201);

    const restarted = launchAll(released);
    await untilAll([...old, ...restarted], 'has format 4');
    expect(await create(restarted[0], newPlan())).toBe(503);
    expect((await runCommand(['backup', join(backups, 'refused')], settings, released)).code).not.toBe(0);
    expect(await countDocuments()).toBe(before);

    // This version indexes what was left, even beside those processes.
    const current = launchAll(today, { OUTDATED_INDEX: 'rebuild' });
    await untilAll(current);
    expect(await listPlans(api)).toEqual([...backedUp, toName(twin)].sort());
    await expectSuccess(['audit', '--history'], today);
  });

  test.each(['by 1.7.2', 'by today'])(
    '1.7.2 runs again after it has restored the backup %s',
    async (name) => {
      await stop(launched);
      await deleteStore(stack);
      await expectSuccess(['restore', join(backups, name)], released);

      const again = launchAll(released);
      await untilAll(again);
      const third = newPlan();
      expect(await create(again[0], third)).toBe(201);
      const expected = [...backedUp, toName(third)].sort();
      await until(
        'the index is filled',
        waitMs,
        async () => `${await listPlans(again[0])}` === `${expected}`,
      );
      await expectSuccess(['audit', '--history'], released);
      expect(await readFormat(store)).toBe(3);
    },
  );
});
