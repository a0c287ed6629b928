/** What two organizations do with an earlier release, and what they must find after the upgrade and the way back. */
import { expect } from 'bun:test';
import { copyFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { makeFolder } from '../support/at-end.ts';
import { hasQuotes } from '../support/has-quotes.ts';
import { until } from '../support/until.ts';
import { toSavedPath, toSheetPath } from './columns.ts';
import { listImports } from './imports.ts';
import { listSince } from './releases.ts';
import { lastOfFormat3, unpackService } from './unpack-service.ts';

export type Version = 'released' | 'current';

export interface Access {
  /** Runs a program where it can reach the API, and returns its output. Throws if it fails. */
  run(command: readonly string[]): Promise<string>;
  findUrl(): Promise<string>;
  findToken(org: string): Promise<string>;
}

const [portal, insurer] = ['portal.example', 'insurer.example'];

/** Imports CMS files for one organization, and a company's sheet with saved columns for another, with a release's command. */
export async function fillWithTwoOrganizations({ run, findUrl, findToken }: Access, commit = lastOfFormat3) {
  const [released, files] = [makeFolder(), makeFolder()];
  await unpackService(commit, released);
  const versions = { released, current: resolve('.') };
  async function planbase(version: Version, org: string, ...args: string[]) {
    const access = ['--url', await findUrl(), '--token', await findToken(org)];
    return run([process.execPath, join(versions[version], 'cli/main.ts'), ...args, ...access]);
  }

  const [sheet, columns] = [join(files, 'medical.csv'), join(files, 'columns.json')];
  copyFileSync(toSheetPath('medical'), sheet);
  copyFileSync(toSavedPath(listSince(commit)[0]), columns);
  const importSheet = ['import', sheet, '--corrections', columns, '--default', 'planYear=2027', '--replace'];
  const cms = listImports(commit).find(({ kind }) => kind === 'cms');
  await planbase('released', portal, 'import', ...cms.files);
  await planbase('released', insurer, ...importSheet);

  async function exportPlans(version: Version, org: string) {
    const out = join(makeFolder(), 'plans.ndjson');
    await planbase(version, org, 'export', '--revisions', '--out', out);
    return Bun.JSONL.parse(await Bun.file(out).text());
  }

  async function readQuote(version: Version) {
    const household = ['--zip', '77004', '--age', '40', '--income', '40000', '--effective', '2026-01-01'];
    const { subsidy, items } = JSON.parse(await planbase(version, portal, 'quote', ...household, '--json'));
    return { credit: subsidy.credit, premiums: items.map(({ objectId, premium }) => [objectId, premium]) };
  }

  async function read(version: Version) {
    return {
      plans: [await exportPlans(version, portal), await exportPlans(version, insurer)],
      quote: hasQuotes ? await readQuote(version) : undefined,
    };
  }

  const before = await read('released');
  expect(before.plans.map(({ length }) => length)).toEqual([8, 3]);
  if (hasQuotes) expect(before.quote.credit).toBe(253);

  return {
    /** Runs a version's command for an organization, and returns its output. */
    planbase,
    /** The path of the columns that the release has saved. */
    columns,

    /** Checks that each organization has its plans with their revisions, finds them, and gets the same quote. */
    async expectUnchanged(version: Version): Promise<void> {
      for (const [at, org] of [portal, insurer].entries())
        await until(`a list has the plans of ${org}`, 180_000, async () => {
          const request = ['--oauth2-bearer', await findToken(org), `${await findUrl()}/v1/plans?limit=100`];
          const { items } = JSON.parse(await run(['curl', '--silent', '--fail', ...request]));
          return items.length === before.plans[at].length;
        });
      expect(await read(version)).toEqual(before);
    },

    /** Imports the sheet with a new deductible, by the columns that the release has saved. */
    async expectNextSheetApplies(): Promise<void> {
      await Bun.write(sheet, (await Bun.file(sheet).text()).replace('$500/$1000', '$750/$1500'));
      await planbase('current', insurer, ...importSheet);
      expect(JSON.stringify(await exportPlans('current', insurer))).toContain('"deductible":750');
    },
  };
}
