import { expect } from 'bun:test';
import { expectImported, toId } from '../../quotes/test/upgrade/imported-market.ts';
import { runCommand } from '../support/command.ts';
import { openStack } from '../support/stack.ts';
import { expectChangeSets, hasChangeSets } from './change-sets.ts';
import { request } from './checks.ts';
import { expectFacts, hasFacts } from './facts.ts';
import { importOrg, toFormerPlan } from './imports.ts';
import type { Release } from './releases.ts';
import { expectSharedIds } from './shared-ids.ts';
import { restore } from './store.ts';

async function expectMarket(base: string, release: Release): Promise<void> {
  const read = async (path: string) => (await request(base, 'GET', path)).json();
  const ask = async (body: object) =>
    (await request(base, 'POST', '/v1/quotes', { org: importOrg, ...body })).json();
  const former = toFormerPlan(await read(`/v1/plans/${toId('01', 2026)}`));
  expect((await request(base, 'POST', '/v1/plans', former)).status).toBe(201);
  await expectImported(release, ask, await read(`/v1/drug-names?org=${importOrg}`));
}

/** Checks that a recorded store has what its release made of `imports/files`, besides the plans. */
export async function expectStoredMarket(release: Release): Promise<void> {
  await using store = await restore(release.file);
  await expectMarket((await store.start('api')).url, release);
}

/** Checks the same of a release's backup, and its change sets and shared IDs. */
export async function expectRestoredMarket(release: Release): Promise<void> {
  const stack = await openStack();
  await using _ = { [Symbol.asyncDispose]: stack.stop };
  const restored = await runCommand(
    ['restore', `${import.meta.dir}/backups/${release.commit}`],
    stack.settings,
  );
  expect(restored).toMatchObject({ code: 0 });
  const [api] = await Promise.all([stack.start('api'), stack.start('search-consumer')]);
  await expectMarket(api.url, release);
  if (!hasChangeSets(release.commit)) return;
  await Promise.all([stack.start('relay'), stack.start('history-consumer')]);
  await expectChangeSets(api.url);
  if (hasFacts(release.commit)) await expectFacts(api.url);
  if (release.format >= 4) await expectSharedIds(api.url, stack.names);
}
