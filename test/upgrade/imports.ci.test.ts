import { expect, test } from 'bun:test';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { makeFolder } from '../support/at-end.ts';
import { readEnd } from '../support/command.ts';
import { hasQuotes } from '../support/has-quotes.ts';
import { importAll } from '../support/imports.ts';
import { token } from '../support/planbase.ts';
import { latest, request } from './checks.ts';
import { importOrg, listImports } from './imports.ts';
import { isSampled, listSince, releases } from './releases.ts';
import { restore } from './store.ts';

const folder = makeFolder();

/** What today's import reads from the CMS files, and these releases did not. */
const ofBoth = [
  'ehbShare',
  'offeredTo',
  'familyOutOfPocketLimitPerPerson',
  'isExcludedFromOutOfPocketLimit',
  'freeVisits',
  'maxCoinsurance',
];
const additions = { b7f022f6: [...ofBoth, 'variant', 'birthCost'], b2d8ee44: ofBoth };

/** Runs today's command, as the user who has imported the recorded plans. */
async function runImport(base: string, org: string, ...args: string[]): Promise<void> {
  const command = ['cli/main.ts', 'import', ...args, '--url', base, '--token', await token({ org })];
  const child = Bun.spawn([process.execPath, ...command], { stdio: ['ignore', 'pipe', 'pipe'] });
  const { code, errors } = await readEnd(child);
  expect(code, errors).toBe(0);
}

/** Returns the plans of an organization, with their revisions. */
async function readPlans(base: string, org: string) {
  const text = await (await request(base, 'GET', '/v1/exports?hasRevisions=true')).text();
  const plans = Bun.JSONL.parse(text).filter(({ plan }) => plan._org === org);
  return plans.sort((a, b) => a.plan.objectId.localeCompare(b.plan.objectId));
}

/** Lists the names of added properties, and the paths of all other differences. */
function compare(before: unknown, after: unknown, path = ''): string[] {
  if (before === undefined) return after === undefined ? [] : [path.replace(/.*\//, '')];
  if (typeof before !== 'object' || typeof after !== 'object') return before === after ? [] : [path];
  const names = Object.keys({ ...before, ...after });
  return names.flatMap((name) => compare(before[name], after[name], `${path}/${name}`));
}

/** A release may have written the same rates in another order, or have repeated a price for the next age. */
const withPlainRates = ({ premiums, ...plan }) => ({
  ...plan,
  premiums: premiums
    ?.map(({ prices = {}, ...area }) => {
      const steps = Object.entries(prices).filter(([, price], index, all) => price !== all[index - 1]?.[1]);
      return { ...area, prices: Object.fromEntries(steps) };
    })
    .toSorted((a, b) => a.ratingArea - b.ratingArea),
});

/** Most releases made the same plans of the same files. Returns the imports that no later release has repeated. */
function listDistinctImports(commit: string) {
  const toContent = ({ files, recorded }) => `${files} ${readFileSync(recorded)}`;
  const later = listSince(commit)
    .slice(1)
    .flatMap((release) => listImports(release.commit).map(toContent));
  const readable = listImports(commit).filter(({ kind }) => hasQuotes || kind !== 'cms');
  return readable.filter((each) => !later.includes(toContent(each)));
}

for (const { name, file } of releases.filter(isSampled)) {
  test.concurrent(`repeating the imports of ${name} changes no value`, async () => {
    await using store = await restore(file);
    const { url } = await store.start('api');

    // All releases stored JSON as it was given.
    const stored = await readPlans(url, 'example.com');
    const given = latest(store).filter(({ org, body }) => org === 'example.com' && body !== '');
    const json = join(folder, `${store.commit}.ndjson`);
    await Bun.write(json, given.map(({ body }) => `${body}\n`).join(''));
    await runImport(url, 'example.com', json);
    expect(stored).toHaveLength(given.length);
    expect(await readPlans(url, 'example.com')).toEqual(stored);

    for (const { kind, files, recorded } of listDistinctImports(store.commit)) {
      const plans = await Bun.file(recorded).text();
      for (const { status } of await importAll(`${url}/v1/imports`, await token({ org: importOrg }), plans))
        expect(status).toBeLessThan(300);
      // A failed import writes a report next to its file.
      const copies = files.map((path) => join(folder, store.commit, basename(path)));
      await Promise.all(copies.map((copy, index) => Bun.write(copy, Bun.file(files[index]))));

      const recordedPlans = await readPlans(url, importOrg);
      const added = (kind === 'cms' && additions[store.commit]) || [];
      if (added.length === 0) {
        await runImport(url, importOrg, ...copies);
        expect(await readPlans(url, importOrg)).toEqual(recordedPlans);
      }
      await runImport(url, importOrg, ...copies, '--replace');
      const before = await readPlans(url, importOrg);
      const former = recordedPlans.map(({ plan }) => plan);
      const current = before.map(({ plan }) => plan);
      expect(new Set(compare(former.map(withPlainRates), current.map(withPlainRates)))).toEqual(
        new Set(added),
      );

      await runImport(url, importOrg, ...copies);
      await runImport(url, importOrg, ...copies, '--replace');
      expect(await readPlans(url, importOrg)).toEqual(before);
    }
  });
}
