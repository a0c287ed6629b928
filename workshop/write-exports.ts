/**
 * `bun workshop/write-exports.ts`: writes `exports` in package.json, which leads each released path to today's file.
 * It reads the table in compat/moves.yaml, the modules in compat/, and the recorded paths of the releases.
 */
import { existsSync, readFileSync } from 'node:fs';
import { extname } from 'node:path';

type Moves = Readonly<Record<string, string>>;
type Entry = readonly [pattern: string, target: unknown];

// The cast holds because the table has these two maps, and the contract suite resolves all that comes of them.
const moves = Bun.YAML.parse(readFileSync('compat/moves.yaml', 'utf8')) as { folders: Moves; files: Moves };
const folderMoves = Object.entries(moves.folders);

const listFiles = (pattern: string) => [...new Bun.Glob(pattern).scanSync()].sort();
const isIn = (folder: string, path: string) => path.startsWith(`${folder}/`);
const withoutTypeScriptExtension = (path: string) => path.replace(/\.tsx?$/, '');

/** The module in compat/ that stands in for each released path, without its extension. */
const standIns = new Map(
  listFiles('compat/*/**/*.{ts,tsx}').map((file) => [
    withoutTypeScriptExtension(file.replace(/^compat\/[\d.]+\//, '')),
    file,
  ]),
);

/** A file that a release added to a moved folder could also be imported through the folder's old path. */
function listReleasedPaths(): string[] {
  const recorded = listFiles('contracts/released/*.txt').flatMap(
    (file) => readFileSync(file, 'utf8').match(/^\S+/gm) ?? [],
  );
  const throughOldFolders = folderMoves.flatMap(([from, to]) =>
    recorded.filter((path) => isIn(to, path)).map((path) => path.replace(to, from)),
  );
  return [...new Set([...recorded, ...throughOldFolders])].sort();
}

function moveFolderOnce(path: string): string {
  const move = folderMoves.find(([from]) => isIn(from, path));
  return move === undefined ? path : path.replace(...move);
}

/** Returns where the patterns for whole folders lead a path. */
function moveFolders(path: string): string {
  const moved = moveFolderOnce(path);
  return moved === path ? path : moveFolders(moved);
}

/** Returns the file that a released path must lead to. */
function findFile(path: string): string {
  const named = standIns.get(withoutTypeScriptExtension(path)) ?? moves.files[path];
  if (named !== undefined) return named;
  const moved = moveFolderOnce(path);
  return existsSync(path) || moved === path ? path : findFile(moved);
}

/**
 * Bun adds a missing extension by itself. esbuild adds none, but finds `.ts` and `.tsx` when it is asked for `.js`. So a
 * path without an extension leads to `.js`, and each real extension needs a pattern that leaves it alone.
 *
 * @param prefix a released folder with its last slash, or the empty string for the whole package
 */
function toFolderEntries(prefix: string, released: readonly string[]): Entry[] {
  const target = `./${moveFolders(prefix)}*`;
  const used = released.filter((path) => path.startsWith(prefix)).map((path) => extname(path));
  const extensions = new Set(['.ts', '.js', ...used.filter((extension) => extension !== '').sort()]);
  return [
    [`./${prefix}*`, { bun: target, default: [`${target}.js`, `${target}.ts`] }],
    ...[...extensions].map((extension): Entry => [`./${prefix}*${extension}`, target + extension]),
  ];
}

/**
 * A module's pattern ends with `*`, which matches `.ts`, `.js`, and no extension. But `work*` also matches the neighbor
 * `work-list.ts`, so such a neighbor gets an entry too.
 */
function toFileEntries(released: readonly string[]): Entry[] {
  const exceptions = released
    .filter((path) => findFile(path) !== moveFolders(path) || extname(path) === '')
    .map(withoutTypeScriptExtension);
  return released
    .filter((path) => exceptions.some((exception) => path.startsWith(exception)))
    .map((path) => [`./${path.replace(/\.tsx?$/, '*')}`, `./${findFile(path)}`]);
}

/** Returns the text of package.json with current `exports`, which come last because few readers need them. */
export function renderManifest(): string {
  const released = listReleasedPaths();
  const prefixes = ['', ...folderMoves.map(([from]) => `${from}/`)];
  const exports = Object.fromEntries([
    // These folders are public only under their released paths.
    ['./insurance/*', null],
    ['./web/*', null],
    ...prefixes.flatMap((prefix) => toFolderEntries(prefix, released)),
    ...toFileEntries(released),
  ]);
  const { exports: _outdated, ...manifest } = JSON.parse(readFileSync('package.json', 'utf8'));
  return `${JSON.stringify({ ...manifest, exports }, null, 2)}\n`;
}

if (import.meta.main) await Bun.write('package.json', renderManifest());
