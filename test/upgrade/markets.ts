/** The markets and drug lists that a release has stored. All of this is the store's own, and needs no quotes. */
import { expect } from 'bun:test';
import { join } from 'node:path';
import { runCommand } from '../support/command.ts';
import { openStack, type Stack } from '../support/stack.ts';
import { expectChangeSets, hasChangeSets } from './change-sets.ts';
import { request, untilComplete } from './checks.ts';
import { expectCompany, resumeKey } from './company.ts';
import { expectFacts, hasFacts } from './facts.ts';
import { importOrg } from './imports.ts';
import { findFor, type Release } from './releases.ts';
import { expectSharedIds } from './shared-ids.ts';
import { readLines, restore } from './store.ts';

/** Restores a backup into a new store, on which no process runs yet. */
export async function restoreBackup(folder: string): Promise<Stack & AsyncDisposable> {
  const stack = await openStack();
  try {
    expect(await runCommand(['restore', folder], stack.settings)).toMatchObject({ code: 0 });
    return { ...stack, [Symbol.asyncDispose]: stack.stop };
  } catch (error) {
    await stack.stop();
    throw error;
  }
}

export const toBackupPath = ({ commit }: Release): string => `${import.meta.dir}/backups/${commit}`;

/** Returns what the release has made of `imports/files`, besides the plans, and checks that no part is missing. */
async function readMarket(base: string, { commit }: Release) {
  const read = async (path: string) => (await request(base, 'GET', `${path}?org=${importOrg}`)).json();
  const declaration = await read('/v1/markets/TX/2026');
  expect(declaration.benchmarkPlans[0].objectIds).toContain(`${importOrg}:77701TX0010001-01:2026`);
  expect(declaration.zipCodes).toContainEqual(expect.objectContaining({ zipCode: '77004' }));
  if (!findFor(commit, { '06dd27fa': true })) return { declaration };

  const drugLists = await read('/v1/markets/TX/2026/drug-lists/77701');
  expect(drugLists.lists.flatMap(({ planIds }) => planIds)).toContain('77701TX0010001');
  const drugNames = await read('/v1/drug-names');
  expect(drugNames.items.map(({ name }) => name)).toContain('LIPREX (Oral Pill)');
  return { declaration, drugLists, drugNames };
}

/**
 * Checks that a recorded store has its market, and that today's backup and restore keep that.
 *
 * @param backups a folder for the backup
 */
export async function expectMarketKept(release: Release, backups: string): Promise<void> {
  await using store = await restore(release.file);
  const market = await readMarket((await store.start('api')).url, release);
  const folder = join(backups, store.names.scope);
  expect(await runCommand(['backup', folder], store.settings)).toMatchObject({ code: 0 });
  await using restored = await restoreBackup(folder);
  expect(await readMarket((await restored.start('api')).url, release)).toEqual(market);
}

/** Checks that a release's own backup has its market, its change sets, its shared IDs, and its company's data. */
export async function expectBackupRestores(release: Release): Promise<void> {
  await using stack = await restoreBackup(toBackupPath(release));
  const { url } = await stack.start('api');
  await readMarket(url, release);
  if (!hasChangeSets(release.commit)) return;
  await Promise.all(
    (['relay', 'search-consumer', 'history-consumer'] as const).map((role) => stack.start(role)),
  );
  await expectChangeSets(url);
  if (hasFacts(release.commit)) await expectFacts(url);
  if (release.format >= 4) await expectSharedIds(url, stack.names);
  const [{ keySecrets }] = await readLines(release.file);
  if (keySecrets === undefined) return;
  await untilComplete(stack);
  await resumeKey(url, keySecrets);
  await expectCompany(url, keySecrets);
}
