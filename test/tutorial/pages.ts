/**
 * A change that edits the code and an example together passes the tests of today's manual, but breaks the programs of
 * users. So the tests that follow a page also follow that page of the last release, with today's code.
 */
import { existsSync, readFileSync } from 'node:fs';
import { listExceptions } from '../contract/exceptions.ts';
import { releases } from '../upgrade/releases.ts';

export const storeGuides = ['eight-queries', 'model', 'import', 'search', 'edit', 'reads', 'changes'].map(
  (name) => `docs/store/${name}.md`,
);

/** The pages that tests follow. An exception for any other page would have no effect. */
export const followedPages = [
  'README.md',
  ...storeGuides,
  'docs/store/api.md',
  'docs/store/tutorial.md',
  ...['tutorial', 'publish', 'update', 'finder', 'quote-api'].map((name) => `docs/site/${name}.md`),
  'docs/brokers/renew.md',
  'docs/brokers/employers.md',
  'docs/insurance/api.md',
  'insurance/README.md',
  'packages/planbase-client/README.md',
  'packages/planbase-quotes/README.md',
];

export interface Page {
  /** The path, and for a page of the last release, its version. */
  readonly title: string;
  readonly isReleased: boolean;
  /** What must work. In a page of the last release, the exceptions have made their edits. */
  readonly text: string;
  /** The text before those edits. */
  readonly original: string;
  /** For each exception, the text with all edits but that one. */
  readonly withoutEachEdit: readonly string[];
}

const release = releases.at(-1);

/** Returns undefined if the last release has no such page, or if this is a shallow clone without that commit. */
export function readReleasedPage(path: string): string | undefined {
  const { success, stdout } = Bun.spawnSync(['git', 'show', `${release.commit}:${path}`]);
  return success ? stdout.toString() : undefined;
}

/** Returns the fenced blocks that name a language: commands, programs, and shown output. */
export const readCode = (text: string): string => text.match(/^```\w+\n.*?^```$/gms)?.join('\n') ?? '';

/** Returns the names in the first column of the table whose header begins with this cell, such as `plans.get`. */
export function readTableNames(text: string, header: string): string[] {
  const table = text.split(/^(?=\| )(?<!\|\n)/m).find((part) => part.startsWith(`| ${header} |`)) ?? '';
  const firstCells = table.split('\n\n')[0].match(/^\| [^|]+/gm) ?? [];
  const names = firstCells.flatMap((cell) => cell.match(/(?<=[ ]`)[\w.]+(?=[(`])/g) ?? []);
  if (names.length === 0) throw new Error(`The page has no table "${header}" with names.`);
  return names;
}

/**
 * Returns today's page and the last release's. The second is left out if following it would only repeat the first.
 *
 * @param pick returns the part of a page that the test uses
 */
export function readPages(path: string, pick: (text: string) => string = readCode): Page[] {
  if (!followedPages.includes(path)) throw new Error(`Add ${path} to followedPages.`);
  const today = existsSync(path) ? readFileSync(path, 'utf8') : undefined;
  const original = readReleasedPage(path);
  if (today === undefined && original === undefined) throw new Error(`No manual has the page ${path}.`);
  const pages: Page[] = [];
  if (today !== undefined)
    pages.push({ title: path, isReleased: false, text: today, original: today, withoutEachEdit: [] });
  if (original === undefined) return pages;

  const edits = listExceptions('examples').filter(({ page }) => page === path);
  if (edits.length === 0 && today !== undefined && pick(today) === pick(original)) return pages;
  const apply = (chosen: typeof edits) =>
    chosen.reduce((text, edit) => text.replaceAll(edit.replace, () => edit.with), original);
  const withoutEachEdit = edits.map((edit) => apply(edits.filter((other) => other !== edit)));
  const title = `${path} of ${release.name}`;
  return [...pages, { title, isReleased: true, text: apply(edits), original, withoutEachEdit }];
}

/** Returns rows for `test.each`, whose `%s` is the page's title. */
export const toRows = (pages: readonly Page[]): [string, Page][] => pages.map((page) => [page.title, page]);
