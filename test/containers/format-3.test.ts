/*
 * An operator upgrades from 1.7.2 and goes back, with the manual's own commands. The images are built from each version's
 * sources, but the compose files are always today's, because the stand-ins for the engines' images depend on them.
 */
import { afterAll, expect, test } from 'bun:test';
import { join } from 'node:path';
import { readBlock } from '../support/manual.ts';
import { until } from '../support/until.ts';
import { imageSources, isInClone, unpack } from '../upgrade/unpack-service.ts';
import { lastOfFormat3 } from '../upgrade/way-back.ts';
import { type Engine, startEngine } from './engine.ts';
import { prepareInstallation, standIns, tar } from './installation.ts';

let engine: Engine;
afterAll(() => engine?.stop());

test.skipIf(!isInClone(lastOfFormat3))('1.7.2 is upgraded, and comes back from the backup', async () => {
  engine = await startEngine(tar);
  const site = await prepareInstallation(engine, {
    COMPOSE_FILE: `es-cluster.yml:compose.yml:dev-issuer.yml:${standIns}`,
  });
  const follow = (heading: string, words: string, end = '') =>
    site.shell(readBlock('upgrade', heading, words).replace('sudo ', '').trimEnd() + end);
  const sources = imageSources.join(' ');
  const checkOut = (version: string) =>
    site.shell(`cd ..; rm -rf ${sources}; cp -a /versions/${version}/. .`);
  await site.shell(`mkdir -p /versions/old /versions/new; cd ..; cp -a --parents ${sources} /versions/new`);
  await unpack(lastOfFormat3, join(engine.root, 'versions/old'), imageSources);

  async function createPlan(): Promise<string> {
    const { status, body } = await site.write();
    expect(status).toBe(201);
    return JSON.parse(body).objectId;
  }
  async function expectStore(format: string, plans: readonly string[]): Promise<void> {
    expect(await site.ask('redis', 'hget {planbase}:state format')).toBe(format);
    await until(`a list has exactly ${plans}`, 180_000, async () => {
      const { items = [] } = JSON.parse((await site.call('/v1/plans')).body);
      return `${items.map(({ objectId }) => objectId).sort()}` === `${plans}`;
    });
  }

  await checkOut('old');
  await site.shell('docker compose up -d --build --wait');
  const kept = await createPlan();

  await checkOut('new');
  // The stand-ins are not configured for production, so `doctor` exits with 1.
  const report = await follow('From 1.7.2 with Compose', 'Check the installation', ' || [ $? = 1 ]');
  expect(report).toContain('The store has format 3.');
  await expectStore('3', [kept]);
  await follow('From 1.7.2 with Compose', 'Then stop');
  await expectStore('4', [kept, await createPlan()]);

  await checkOut('old');
  await follow('Go back to 1.7.2', '**With Compose,**');
  await follow('Go back to 1.7.2', 'Only if that succeeds');
  await expectStore('3', [kept]);
  // The history would otherwise have the later plan, which `recover` would report as lost.
  expect(await site.shell('docker compose run --rm cli recover')).toContain('No plans are lost.');
});
