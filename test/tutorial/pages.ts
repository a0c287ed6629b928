/**
 * A change that edits the code and an example together passes the tests of today's manual, but breaks the programs of
 * users. So the tests that follow a page also follow that page of the last release, with today's code.
 */
import { existsSync, readFileSync } from 'node:fs';
import { listExceptions } from '../contract/exceptions.ts';
import { releases } from '../upgrade/releases.ts';

export const storeGuides = [
  'eight-queries',
  'model',
  'import',
  'search',
  'search-keys',
  'edit',
  'reads',
  'changes',
  'sync',
  'structure',
].map((name) => `docs/store/${name}.md`);

/** The pages that tests follow. An exception for any other page would have no effect. */
export const followedPages = [
  'README.md',
  ...storeGuides,
  'docs/store/api.md',
  'docs/store/tutorial.md',
  ...['tutorial', 'publish', 'update', 'finder', 'quote-api'].map((name) => `quotes/docs/site/${name}.md`),
  'quotes/docs/brokers/renew.md',
  'quotes/docs/brokers/employers.md',
  'quotes/docs/insurance/api.md',
  'quotes/README.md',
  'packages/planbase-client/README.md',
  'packages/planbase-quotes/README.md',
];

/** An exception: how a user of the last release changes an example to follow a step of the changelog. */
export interface Edit {
  readonly replace: string;
  readonly with: string;
}

export interface Page {
  /** The path, and for a page of the last release, its version. */
  readonly title: string;
  /** What must work. In a page of the last release, the exceptions have made their edits. */
  readonly text: string;
  /** The text before those edits. */
  readonly original: string;
  readonly edits: readonly Edit[];
  /** Returns the text with all edits but one. */
  without(edit: Edit): string;
}

export function editPage(title: string, original: string, edits: readonly Edit[]): Page {
  const apply = (chosen: readonly Edit[]) =>
    chosen.reduce((text, edit) => text.replaceAll(edit.replace, () => edit.with), original);
  const without = (edit: Edit) => apply(edits.filter((other) => other !== edit));
  return { title, text: apply(edits), original, edits, without };
}

const release = releases.at(-1);

/** Returns undefined if the last release has no such page, or if this is a shallow clone without that commit. */
export function readReleasedPage(path: string): string | undefined {
  // In 2.0.0, the manual of quotes was a part of `docs/`.
  for (const candidate of new Set([path, path.replace(/^quotes\/docs\//, 'docs/')])) {
    const { success, stdout } = Bun.spawnSync(['git', 'show', `${release.commit}:${candidate}`]);
    if (success) return stdout.toString();
  }
  return undefined;
}

/** Returns the fenced blocks that name a language: commands, programs, and shown output. */
export const readCode = (text: string): string => text.match(/^```\w+\n.*?^```$/gms)?.join('\n') ?? '';

/** Returns the names in the first column of the table whose header begins with this cell, such as `plans.get`. */
export function readTableNames(text: string, header: string): string[] {
  const table = new RegExp(`^\\| ${header} \\|.*\n(\\|.*\n)+`, 'm').exec(text)?.[0] ?? '';
  const firstCells = table.match(/^\| [^|]+/gm) ?? [];
  const names = firstCells.flatMap((cell) => cell.match(/(?<= `)[\w.]+(?=[(`])/g) ?? []);
  if (names.length === 0) throw new Error(`The page has no table "${header}" with names.`);
  return names;
}

/**
 * Returns today's page and the last release's. Either is missing if its manual has no such page, and the second also if
 * following it would only repeat the first.
 *
 * @param pick returns the part of a page that the test uses
 */
export function readPages(path: string, pick = readCode): { today?: Page; released?: Page } {
  if (!followedPages.includes(path)) throw new Error(`Add ${path} to followedPages.`);
  const today = existsSync(path) ? editPage(path, readFileSync(path, 'utf8'), []) : undefined;
  const original = readReleasedPage(path);
  if (original === undefined) {
    if (today === undefined) throw new Error(`No manual has the page ${path}.`);
    return { today };
  }
  const edits = listExceptions('examples').filter(({ page }) => page === path);
  if (edits.length === 0 && today !== undefined && pick(today.text) === pick(original)) return { today };
  return { ...(today && { today }), released: editPage(`${path} of ${release.name}`, original, edits) };
}

/** Returns the same pages as rows for `test.each`, whose `%s` is the page's title. */
export const listPages = (path: string, pick = readCode): [string, Page][] =>
  Object.values(readPages(path, pick)).map((page) => [page.title, page]);
