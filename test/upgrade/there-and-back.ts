/*
 * What the suites `containers` and `chart` do with an installation of 2.0.0: they upgrade it, go back at once, upgrade
 * it again, sync, and go back by the backup. Until that sync, a client keeps writing and searching.
 */
import { expect } from 'bun:test';
import { join } from 'node:path';
import type { Names } from '../../src/names.ts';
import { atEnd, makeFolder } from '../support/at-end.ts';
import { until } from '../support/until.ts';
import { toSheetPath } from './columns.ts';
import { changedType, type Send, startLoad } from './steady-load.ts';
import { type Access, fillWithTwoOrganizations, type Version } from './two-organizations.ts';

/** The release from which docs/operate/upgrade.md leads to this one. */
export const previousRelease = 'f6018632';

/** A running installation, and the manual's steps for its kind. Each step throws if it fails. */
export interface Deployment extends Access {
  readonly names: Names;
  /** The statuses that requests may get until the new processes answer. 0 means no answer. */
  readonly statusesOfRestart: readonly number[];
  askRedis(...command: string[]): Promise<string>;
  /** Runs a command of the installed version beside its processes, and returns the output. */
  runCommand(...args: string[]): Promise<string>;
  verify(): Promise<void>;
  /** Backs up, and replaces the processes by this version's. */
  upgrade(): Promise<void>;
  /** Backs up with this version, and has the previous release check that backup. */
  checkWayBack(): Promise<void>;
  goBackAtOnce(): Promise<void>;
  /** Goes back by the backup of the latest upgrade. */
  goBackByBackup(): Promise<void>;
}

/** The organization with the synced source, in which the client works. */
const org = 'example.com';

function connect({ run, findUrl, findToken }: Access): Send {
  let token = '';
  return async (path, ...options) => {
    // The development provider gets a new key when it restarts, and gives no token meanwhile.
    token = await findToken(org).catch(() => token);
    const curl = ['curl', '--silent', '--show-error', '--max-time', '60', '--write-out', '%{http_code}'];
    const headers = ['--header', `authorization: Bearer ${token}`, '--header', 'cache-control: no-cache'];
    try {
      const output = await run([...curl, ...headers, ...options, (await findUrl()) + path]);
      return { status: Number(output.slice(-3)), body: output.slice(0, -3) };
    } catch (error) {
      return { status: 0, body: String(error) };
    }
  };
}

/** @param deployment runs the previous release, with an empty store */
export async function upgradeAndGoBack(deployment: Deployment): Promise<void> {
  const { names, askRedis } = deployment;
  const send = connect(deployment);
  const organizations = await fillWithTwoOrganizations(deployment, previousRelease);

  const nightly = await Bun.file(toSheetPath('dental')).text();
  async function sync(version: Version, text: string) {
    const file = join(makeFolder(), 'nightly.csv');
    await Bun.write(file, text);
    const options = ['--source', 'nightly', '--corrections', organizations.columns];
    return JSON.parse(await organizations.planbase(version, org, 'sync', file, ...options));
  }
  expect(await sync('released', nightly)).toMatchObject({ result: 'synced', created: 2 });

  async function readPlans() {
    const { status, body } = await send('/v1/exports');
    expect(status).toBe(200);
    return Bun.JSONL.parse(body);
  }
  const toIds = (plans): string[] => plans.map(({ objectId }) => objectId).sort();

  /** Only while nobody writes. */
  async function untilIndexed(): Promise<void> {
    const { length } = await readPlans();
    await until(`searches find ${length} plans`, 180_000, async () => {
      const { body } = await send('/v1/elastic/plans/_count');
      return JSON.parse(body).count === length;
    });
  }

  await untilIndexed();
  await organizations.expectUnchanged('released');
  const load = startLoad(send, { words: 'Dental', count: 2 });
  atEnd(load.stop);

  /** The previous release has no such route. */
  async function findVersion(): Promise<Version | undefined> {
    const { status } = await send('/v1/schema');
    return { 200: 'current', 404: 'released' }[status];
  }

  async function replaceProcesses(version: Version, replace: () => Promise<void>): Promise<void> {
    const readState = (field: string) => askRedis('hget', names.state, field);
    const oldIndex = await readState('live');
    // So few plans are rebuilt in seconds. This holds the rebuild up until the new API has searched the old index.
    const lease = names.key('lease:rebuild');
    await askRedis('set', lease, 'test');
    async function watchRestart(): Promise<void> {
      await until(`the ${version} API answers`, 900_000, async () => {
        await load.untilRounds(1);
        return (await findVersion()) === version;
      });
      await load.untilRounds(1);
      const failures = load.takeFailures();
      expect(failures.filter(({ status }) => !deployment.statusesOfRestart.includes(status))).toEqual([]);
      await until('the rebuild has been requested', 120_000, async () => Boolean(await readState('rebuild')));
      await load.untilRounds(3);
      expect(await readState('live')).toBe(oldIndex);
      await askRedis('del', lease);
    }
    await Promise.all([replace(), watchRestart()]);
    await until('another index is live', 180_000, async () => (await readState('live')) !== oldIndex);
  }

  async function expectNothingFailed(version: Version): Promise<void> {
    await deployment.verify();
    await organizations.expectUnchanged(version);
    // It fails if the index differs from the store.
    await deployment.runCommand('audit');
    const [created, changed] = [[...load.created], [...load.changed]];
    const types = new Map((await readPlans()).map(({ objectId, planType }) => [objectId, planType]));
    expect({
      failures: load.takeFailures(),
      lostPlans: created.filter((id) => !types.has(id)),
      lostChanges: changed.filter((id) => types.get(id) !== changedType),
    }).toEqual({ failures: [], lostPlans: [], lostChanges: [] });
  }

  await load.untilRounds(3);
  await replaceProcesses('current', deployment.upgrade);
  // The command is replaced last, so the old one must work with the new API.
  await expectNothingFailed('released');

  await deployment.checkWayBack();
  await replaceProcesses('released', deployment.goBackAtOnce);
  await deployment.runCommand('rebuild');
  await expectNothingFailed('released');

  const beforeBackup = toIds(await readPlans());
  await replaceProcesses('current', deployment.upgrade);
  const firstAfterUpgrade = load.created.length;
  await expectNothingFailed('current');
  await load.stop();
  const afterUpgrade = load.created.slice(firstAfterUpgrade);
  expect(afterUpgrade).not.toBeEmpty();
  expect(await sync('current', nightly.replace('$50', '$75'))).toMatchObject({ changed: 1, labeled: 1 });
  await organizations.expectNextSheetApplies();

  await expect(deployment.checkWayBack()).rejects.toThrow('Only a newer version of Planbase can restore');
  await deployment.goBackByBackup();
  const restored = toIds(await readPlans());
  expect({
    version: await findVersion(),
    lost: beforeBackup.filter((id) => !restored.includes(id)),
    newerThanBackup: afterUpgrade.filter((id) => restored.includes(id)),
  }).toEqual({ version: 'released', lost: [], newerThanBackup: [] });
  await untilIndexed();
  await organizations.expectUnchanged('released');
  expect(await sync('released', nightly)).toMatchObject({ result: 'unchanged', unchanged: 2 });
  // The history would otherwise have the later plans, which `recover` would report as lost.
  expect(await deployment.runCommand('recover')).toContain('The history shows no lost plans.');
  await deployment.verify();
}
