/** Programs can import any file of the releases up to 1.2.0. If a test fails after a move, see compat/README.md. */
import { describe, expect, test } from 'bun:test';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import manifest from '../../package.json' with { type: 'json' };
import { root } from '../../src/lib/terminal/program.ts';
import { listSince } from '../upgrade/releases.ts';
import { isBundle, listExports, resolve } from './package.ts';

/** Parts of the views of 1.0.0 that 1.1.0 was released without. Never add to them. */
const lost = {
  'src/web/admin/search/plans.tsx': ['NewPlanLink', 'Plans', 'nameService', 'selectServices'],
  'src/web/admin/search/search.ts': ['listSorts'],
  'src/web/admin/search/workbook.ts': ['maxDownloadedPlans', 'toSearchSheets'],
  'src/web/admin/sheet/edits.ts': ['removeService'],
  'src/web/admin/sheet/store.ts': ['openStore', 'readMarket'],
  'src/web/admin/sheet/writes.ts': [
    'readConflicts',
    'runSteps',
    'toCreateSteps',
    'toDeleteSteps',
    'toSaveSteps',
    'toUndoSteps',
  ],
  'src/web/broker/book/letter.ts': ['findTiming'],
  'src/web/shop/enroll/loss.ts': ['findLoss', 'toLoss'],
  'src/web/shop/finder/advice.tsx': ['Advice'],
  'src/web/shop/finder/person-fields.tsx': ['PersonFacts'],
  'src/web/shop/finder/programs.tsx': ['Programs'],
  'src/web/shop/finder/situation.ts': ['concludeLoss', 'concludeOffer'],
  'src/web/shop/finder/start-date.ts': ['chooseStart', 'readStart'],
  'src/web/ui/filters.tsx': ['FilterSheet'],
  'src/web/ui/worker/writes.ts': ['Saving', 'Writes'],
};

/** The patterns for the folders of 1.0.0 also lead to each file that a later release has added to those folders. */
const withShortPath = (path: string) =>
  /^src\/insurance\/.+\/.+\.ts$/.test(path)
    ? [path, path.replace('insurance/rules/', 'plan/').replace('insurance/', '')]
    : [path];

const readPackage = (commit: string) =>
  readFileSync(join(root, `contracts/released/${commit}.txt`), 'utf8')
    .trim()
    .split('\n')
    .map((line) => line.split(' '))
    .filter(([path]) => !isBundle(path))
    .flatMap(([path, ...names]) => withShortPath(path).map((each) => [each, ...names]));

const listSpellings = (path: string) =>
  /(?<!\.d)\.tsx?$/.test(path) ? ['', '.js'].map((extension) => path.replace(/\.tsx?$/, extension)) : [];

const packages = listSince('5d26b2ef').map(({ name, commit }) => [name, commit]);

describe.each(packages)('the package of %s', (_, commit) => {
  const released = readPackage(commit);

  test('every path resolves', () => {
    expect(released.map(([path]) => path).filter((path) => resolve(path) === undefined)).toEqual([]);
  });

  test('its TypeScript modules also resolve without an extension, and with .js', () => {
    const differs = (path: string) => listSpellings(path).some((other) => resolve(other) !== resolve(path));
    expect(released.map(([path]) => path).filter(differs)).toEqual([]);
  });

  test('its modules keep their names', () => {
    const missing = released
      .filter((line) => line.length > 1)
      .map(([path, ...names]) => {
        const kept = listExports(join(root, resolve(path)));
        return [path, names.filter((name) => !kept.includes(name))];
      });
    expect(Object.fromEntries(missing.filter(([, names]) => names.length > 0))).toEqual(
      commit === '5d26b2ef' ? lost : {},
    );
  });
});

test('no pattern for an old path hides a released file that has stayed in its place', () => {
  const isHidden = (path: string) =>
    resolve(path) !== path && resolve(path).replace(/^compat\/[\d.]+\//, '') !== path;
  const stayed = readPackage('6a2ec5f1')
    .map(([path]) => path)
    .filter((path) => existsSync(join(root, path)));
  expect(stayed.filter(isHidden)).toEqual([]);
});

test('the folders that moved to the top have no second public path', () => {
  expect(resolve('src/insurance/rules/dated.ts')).toBe('insurance/rules/dated.ts');
  expect(['insurance/rules/dated.ts', 'web/api.ts'].filter(resolve)).toEqual([]);
});

test('Node.js and esbuild find the same files as Bun', () => {
  const all = listSince('5d26b2ef')
    .flatMap(({ commit }) => readPackage(commit))
    .flatMap(([path]) => [path, ...listSpellings(path)])
    // In esbuild, a `*` also matches nothing.
    .filter((path) => !(`./${path}*` in manifest.exports));
  const paths = [...new Set(all)];
  const script = `
    import { json } from 'node:stream/consumers';
    const paths = await json(process.stdin);
    console.log(JSON.stringify(paths.map((path) => import.meta.resolve('planbase/' + path))));`;
  const command = ['node', '--input-type=module', '-e', script];
  const stdin = Buffer.from(JSON.stringify(paths));
  const urls = JSON.parse(`${Bun.spawnSync(command, { cwd: root, stdin }).stdout}`);
  // Both take only a pattern's first target, and add no extension. For `.js`, esbuild also tries TypeScript's.
  const isFound = (path: string, at: number) =>
    ['.js', '.ts', '.tsx'].some(
      (extension) => Bun.fileURLToPath(urls[at]).replace(/\.js$/, extension) === join(root, resolve(path)),
    );
  expect(paths.filter((path, at) => !isFound(path, at))).toEqual([]);
});
