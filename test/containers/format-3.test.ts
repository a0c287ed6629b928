/*
 * An operator upgrades from 1.7.2 and goes back, with the manual's own commands. The images and the Redis replicas
 * are each version's own, but the other compose files are today's, because the stand-ins for the engines depend on them.
 */
import { afterAll, expect, test } from 'bun:test';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readBlock } from '../support/manual.ts';
import { until } from '../support/until.ts';
import { fillWithTwoOrganizations } from '../upgrade/two-organizations.ts';
import { imageSources, isInClone, lastOfFormat3, unpack } from '../upgrade/unpack-service.ts';
import { type Engine, startEngine } from './engine.ts';
import { api, prepareInstallation, standIns, tar } from './installation.ts';

let engine: Engine;
afterAll(() => engine?.stop());

test.skipIf(!isInClone(lastOfFormat3))('1.7.2 is upgraded, and comes back from the backup', async () => {
  engine = await startEngine(tar);
  const files = `es-cluster.yml:compose.yml:dev-issuer.yml:redis-replicas.yml:${standIns}`;
  const site = await prepareInstallation(engine, { COMPOSE_FILE: files }, lastOfFormat3);
  const follow = (heading: string, words: string, end = '') =>
    site.shell(readBlock('upgrade-from-1', heading, words).replace('sudo ', '').trimEnd() + end);
  const readWayBack = (words: string) => readBlock('upgrade', 'Go back by the backup', words);
  const versioned = [...imageSources, 'compose/redis', 'compose/redis-replicas.yml'];
  const sources = versioned.join(' ');
  const current = versioned.filter((path) => existsSync(path)).join(' ');
  const checkOut = (version: string) =>
    site.shell(`cd ..; rm -rf ${sources}; cp -a /versions/${version}/. .`);
  await site.shell(`mkdir -p /versions/old /versions/new; cd ..; cp -a --parents ${current} /versions/new`);
  await unpack(lastOfFormat3, join(engine.root, 'versions/old'), versioned);

  async function createPlan(): Promise<string> {
    const { status, body } = await site.write();
    expect(status).toBe(201);
    return JSON.parse(body).objectId;
  }
  async function expectStore(format: string, plans: readonly string[]): Promise<void> {
    expect(await site.ask(await site.findPrimary(), 'hget {planbase}:state format')).toBe(format);
    await until(`a list has exactly ${plans}`, 180_000, async () => {
      const { items = [] } = JSON.parse((await site.call('/v1/plans')).body);
      return `${items.map(({ objectId }) => objectId).sort()}` === `${plans}`;
    });
  }

  await checkOut('old');
  await site.shell('docker compose up -d --build --wait');
  await site.untilReplicated();
  const organizations = await fillWithTwoOrganizations({
    run: engine.runOutside,
    findUrl: async () => api,
    findToken: site.findToken,
  });
  // This replica falls behind, and stays so until its container is replaced.
  await site.ask('redis3', 'config set masterauth wrong');
  await site.ask('redis3', 'client kill type master');
  await Bun.sleep(20_000);
  const kept = await createPlan();

  await checkOut('new');
  // The stand-ins are not configured for production, so `doctor` exits with 1.
  const report = await follow('From 1.7.2 with Compose', 'Check the installation', ' || [ $? = 1 ]');
  expect(report).toContain('The store has format 3.');
  await expectStore('3', [kept]);
  await follow('From 1.7.2 with Compose', 'Then stop');
  await site.untilReplicated();
  const later = await createPlan();
  await expectStore('4', [kept, later]);
  await organizations.expectUnchanged('current');
  await organizations.expectNextSheetApplies();
  await site.failOver();
  expect(await site.listLost()).toEqual([]);

  await checkOut('old');
  await site.shell(readWayBack('**With Compose,**'));
  await follow('Unlock Redis replicas for 1.7.2', 'With Compose');
  const primary = await site.findPrimary();
  await site.shell(readWayBack('Only if that succeeds').replace('-T redis ', `-T ${primary} `));
  await expectStore('3', [kept]);
  await organizations.expectUnchanged('released');
  // The history would otherwise have the later plan, which `recover` would report as lost.
  expect(await site.shell('docker compose run --rm cli recover')).toContain('No plans are lost.');
  await site.failOver();
  expect((await site.call(`/v1/plans/${kept}`)).status).toBe(200);
});
