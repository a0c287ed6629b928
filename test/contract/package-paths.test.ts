/** 1.0.0's package had no `exports`, so programs could import any of its files. The package resolves its own name here. */
import { expect, test } from 'bun:test';
import { readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { root } from '../../src/terminal/program.ts';

/** The page's scripts are named by a hash of their content. */
const isBundle = (path: string) => /^src\/web\/generated\/.+-\w{8}\.js$/.test(path);

/** Parts of views that have been redesigned since. */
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

const released = readFileSync(join(root, 'contracts/released/5d26b2ef.txt'), 'utf8')
  .trim()
  .split('\n')
  .map((line) => line.split(' '))
  .filter(([path]) => !isBundle(path));

function resolve(path: string): string | undefined {
  try {
    return relative(root, Bun.resolveSync(`planbase/${path}`, root));
  } catch {
    return undefined;
  }
}

/** Reads a module's names without running it. */
function listExports(file: string): string[] {
  const source = readFileSync(file, 'utf8').replace(/^#!.*| with \{ type: 'macro' \}/g, '');
  const { exports } = new Bun.Transpiler({ loader: file.endsWith('.tsx') ? 'tsx' : 'ts' }).scan(source);
  const whole = /^export \* from '(.+)';$/m.exec(source)?.[1];
  return whole === undefined ? exports : [...exports, ...listExports(join(dirname(file), whole))];
}

// If one of these fails after a move, add a pattern to `exports` in package.json: see compat/README.md.
test('every path of 1.0.0 resolves', () => {
  expect(released.map(([path]) => path).filter((path) => resolve(path) === undefined)).toEqual([]);
});

test('its TypeScript modules also resolve without an extension, and with .js', () => {
  const paths = released.map(([path]) => path).filter((path) => /(?<!\.d)\.tsx?$/.test(path));
  const differs = (path: string) =>
    ['', '.js'].some((extension) => resolve(path.replace(/\.tsx?$/, extension)) !== resolve(path));
  expect(paths.filter(differs)).toEqual([]);
});

test('its modules keep their names', () => {
  const missing = released
    .filter((line) => line.length > 1)
    .map(([path, ...names]) => {
      const kept = listExports(join(root, resolve(path)));
      return [path, names.filter((name) => !kept.includes(name))];
    });
  expect(Object.fromEntries(missing.filter(([, names]) => names.length > 0))).toEqual(lost);
});

test('no pattern for an old path hides a file of today', () => {
  const files = [...new Bun.Glob('{cli,local,src}/**/*').scanSync({ cwd: root })];
  const isHidden = (path: string) => ![path, `compat/1.0/${path}`].includes(resolve(path));
  expect(files.filter((path) => !/\.(test|test-d|fixture)\.ts$/.test(path) && isHidden(path))).toEqual([]);
});
