import { expect, test } from 'bun:test';
import { request } from '../../../test/upgrade/checks.ts';
import { importOrg, toFormerPlan } from '../../../test/upgrade/imports.ts';
import { restoreBackup, toBackupPath } from '../../../test/upgrade/markets.ts';
import { listWith, type Release, unreleased } from '../../../test/upgrade/releases.ts';
import { restore } from '../../../test/upgrade/store.ts';
import { expectImported, toId } from './imported-market.ts';

/** Checks that quotes have what a release has made of `imports/files`. */
async function expectMarket(base: string, release: Release): Promise<void> {
  const read = async (path: string) => (await request(base, 'GET', path)).json();
  const ask = async (body: object) =>
    (await request(base, 'POST', '/v1/quotes', { org: importOrg, ...body })).json();
  const former = toFormerPlan(await read(`/v1/plans/${toId('01', 2026)}`));
  expect((await request(base, 'POST', '/v1/plans', former)).status).toBe(201);
  await expectImported(release, ask, await read(`/v1/drug-names?org=${importOrg}`));
}

/** CI takes only the last release, because `test/upgrade` restores the markets of the earlier ones, too. */
const recorded =
  process.env['PLANBASE_TEST_EVERYTHING'] === '1' ? listWith('backup') : listWith('backup').slice(-1);

for (const release of [...recorded, ...unreleased]) {
  test.concurrent(`the markets in the store of ${release.name} are in quotes without a new import`, async () => {
    await using store = await restore(release.file);
    await expectMarket((await store.start('api')).url, release);
  });

  test.concurrent(`the markets in the backup of ${release.name} are in quotes after a restore`, async () => {
    await using stack = await restoreBackup(toBackupPath(release));
    const [api] = await Promise.all([stack.start('api'), stack.start('search-consumer')]);
    await expectMarket(api.url, release);
  });
}
