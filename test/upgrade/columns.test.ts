/** The corrections files that releases have saved with `--corrections`. The web app saves the same text. */
import { describe, expect, test } from 'bun:test';
import { copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readSaved } from '../../cli/import/review-columns.ts';
import { parseCustomHeader } from '../../files/plans/catalog/columns.ts';
import { customTypeNames } from '../../files/plans/catalog/custom-cells.ts';
import { parseMeaning, shares, terms } from '../../files/plans/catalog/meanings.ts';
import { defaultHeader } from '../../files/plans/catalog/review-types.ts';
import { makeFolder } from '../support/at-end.ts';
import { readEnd } from '../support/command.ts';
import { catalogs, toPlansPath, toSavedPath, toSheetPath } from './columns.ts';
import { importOrg } from './imports.ts';
import { listWith, releases } from './releases.ts';

const readPlans = (path: string) => Bun.JSONL.parse(readFileSync(path, 'utf8'));

describe.each(listWith('columns'))('the columns that $name saved', (release) => {
  const original = readFileSync(toSavedPath(release), 'utf8');

  test.each(catalogs)('give the same plans of %s.csv, without a question', async (sheet) => {
    const folder = makeFolder();
    const [file, saved, out] = [`${sheet}.csv`, 'columns.json', 'plans.ndjson'].map((name) =>
      join(folder, name),
    );
    copyFileSync(toSheetPath(sheet), file);
    copyFileSync(toSavedPath(release), saved);
    const command = ['cli/main.ts', 'import', file, '--org', importOrg, '--corrections', saved, '--out', out];
    // The saved columns of this sheet have a default year, which is never reused.
    if (sheet === 'medical') command.push('--default', 'planYear=2027');
    const child = Bun.spawn([process.execPath, ...command], { stdio: ['ignore', 'pipe', 'pipe'] });
    const { code, errors } = await readEnd(child);
    expect(code, errors).toBe(0);
    const recorded = readPlans(toPlansPath(release, sheet));
    // Only one sheet states a copay of the whole plan. A recording has a guess for the others.
    if (sheet !== 'identified') for (const { planCostShares } of recorded) delete planCostShares.copay;
    expect(readPlans(out)).toEqual(recorded);
    expect(readFileSync(saved, 'utf8')).toBe(original);
  });

  test('open whole', async () => {
    expect(await readSaved(toSavedPath(release))).toEqual(JSON.parse(original));
  });
});

test("the last release's saved columns have every kind of entry", async () => {
  const corrections = (await readSaved(toSavedPath(releases.at(-1)))).flatMap((each) => each.corrections);
  const ofColumns = corrections.filter(({ value }) => value === undefined);
  const targets = ofColumns.flatMap(({ meaning }) => parseMeaning(meaning) ?? []);
  const collect = (read) => new Set(targets.flatMap((target) => read(target) ?? []));
  expect(collect(({ share }) => share)).toEqual(new Set(shares));
  expect(collect(({ term }) => term)).toEqual(new Set(terms));
  expect(collect(({ half }) => half)).toEqual(new Set([0, 1]));
  expect(collect(({ isFromName }) => isFromName)).toEqual(new Set([true]));
  expect(collect(({ name }) => parseCustomHeader(name)?.type)).toEqual(new Set(customTypeNames));
  expect(ofColumns.map(({ meaning }) => meaning)).toContain('ignore');
  const ofValues = corrections.filter(({ value }) => value !== undefined);
  expect(new Set(ofValues.map(({ header }) => header === defaultHeader))).toEqual(new Set([true, false]));
});
