/**
 * A published folder on disk. The manifest is the root file that points to the data files. It is written after them, so
 * that even if a run is interrupted, visitors see either the previous site or the new one. A run that changes neither
 * the manifest nor the page leaves every file as it is.
 */
import { existsSync, statSync } from 'node:fs';
import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { userPath } from '../../../cli/user-path.ts';
import { readSiteConfig } from '../../../src/config/site.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { Failure } from '../../../src/lib/failure.ts';
import { withLock } from '../../../src/lib/terminal/lock.ts';
import { type Folder, openFolder } from '../../published/folder.ts';
import { type Manifest, manifestPath, toDataPath } from '../../published/format.ts';
import { type Change, chooseMarkets } from './choose-markets.ts';
import { DataFiles } from './data-files.ts';
import type { Edition } from './edition.ts';
import type { PublishOptions } from './options.ts';
import { isOwnPage, makePage, toSiteAttribute, writePage } from './page-files.ts';
import { reinstate, retire } from './retired-files.ts';
import { toFolder, writeManifest } from './target.ts';

export interface Site {
  readonly folder: string;
  isPublished(): boolean;
  /** Undefined if nothing is published there yet. */
  readonly previous: Folder | undefined;
  /** The manifest's record of what was fetched (see `PublishOptions.toRequest`). It is unvalidated file content. */
  readonly request: unknown;
  /**
   * Publishes each market (a state and year), and returns the outcomes. By default, a market that would get worse, for
   * example by losing an insurer, is held back. Throws an ExplainedError.
   */
  publish(edition: Edition, options?: PublishOptions): Promise<readonly Change[]>;
  /** Rewrites the page of a published folder, and reads no plans. Throws an ExplainedError. */
  publishPage(): Promise<void>;
}

/**
 * Opens a folder without changing it. Throws an ExplainedError if it is damaged, or has a page that `publish` did not
 * write.
 *
 * @param configPath a file with the page's name, logo, and so on; without it, the previous run's settings stay
 */
export async function openSite(folder: string, signal: AbortSignal, configPath?: string): Promise<Site> {
  const config = configPath === undefined ? undefined : await readSiteConfig(userPath(configPath));
  if (existsSync(folder) && !statSync(folder).isDirectory())
    throw new ExplainedError(
      `${folder} is not a folder. Name the folder to write first, and then the files.`,
    );
  const target = toFolder(folder, signal);
  const isPublished = () => existsSync(join(folder, manifestPath));
  const openPrevious = async () => (isPublished() ? await openFolder(target.read) : undefined);

  async function readPage(): Promise<string | undefined> {
    const path = join(folder, 'index.html');
    const html = existsSync(path) ? await readFile(path, 'utf8') : undefined;
    if (html === undefined || isOwnPage(html)) return html;
    throw new ExplainedError(
      `${folder} has an index.html that publish did not write. Name a new folder, or one inside it.`,
    );
  }

  /** Writes the page and the manifest, and marks unused files for deletion. Without `next`, only the page changes. */
  async function switchTo(next?: { manifest: Manifest; paths: readonly string[]; isNew: boolean }) {
    const html = await readPage();
    const { contents } = next?.manifest ?? (await openFolder(target.read)).manifest;
    const page = await makePage(toSiteAttribute(config, html), contents);
    const inUse = {
      kinds: next ? ['data', 'page'] : ['page'],
      paths: new Set([page.scriptsPath, ...(next?.paths ?? [])]),
    };
    await reinstate(folder, target, inUse);
    await writePage(target, page);
    if (next?.isNew) await writeManifest(target, next.manifest);
    if (next?.isNew || page.html !== html) await retire(folder, target, inUse);
  }

  async function publish(edition: Edition, options: PublishOptions): Promise<readonly Change[]> {
    // Read the folder again, because another run may have finished while this one was reading its plans.
    const previous = await openPrevious();
    const files = new DataFiles(target);
    const { markets, changes } = await chooseMarkets(files, previous, edition, options);
    if (options.dryRun) return changes;
    const isHeld = changes.some(({ result }) => result === 'held');
    const drugNames = await edition.drugs.writeNames(files, previous?.contents.drugNames, {
      ...options,
      isHeld,
    });
    // The `update` command repeats the download from CMS that the manifest records. If plans from a store replace a
    // market, drop that record, or `update` would overwrite them.
    const isTakenOver = options.isEverything && changes.some(({ result }) => result === 'replaced');
    const kept = isTakenOver ? undefined : previous?.manifest;
    const { toRequest } = options;
    // If a market's update was held back, keep the old date of the check, so that the page warns of stale data on time.
    const checked = (options.checked && (isHeld ? findLastCheck(kept) : options.checked)) ?? kept?.checked;
    const isNewer = JSON.stringify(kept?.request) !== JSON.stringify(opened?.manifest.request);
    const request = toRequest === undefined ? kept?.request : toRequest(isNewer ? kept?.request : undefined);
    const written = await edition.writeContents(files, { markets, drugNames }, previous?.manifest);
    const manifest = { ...written, checked, request };
    // `list` reads the files that this run did not write, so it also finds damaged ones before visitors do.
    const paths = [...(await files.list(manifest.contents))].map(toDataPath);
    await switchTo({
      manifest,
      paths,
      isNew: JSON.stringify(manifest) !== JSON.stringify(previous?.manifest),
    });
    return changes;
  }

  async function alone<Result>(work: () => Promise<Result>): Promise<Result> {
    await mkdir(folder, { recursive: true });
    return await withLock(folder, work, signal);
  }

  await explain(folder, readPage());
  const opened = await explain(folder, openPrevious());
  return {
    folder,
    isPublished,
    previous: opened,
    request: opened?.manifest.request,
    publish: (edition, options = {}) =>
      explain(folder, options.dryRun ? publish(edition, options) : alone(() => publish(edition, options))),
    publishPage: () => explain(folder, alone(switchTo)),
  };
}

/**
 * Returns the day on which the sources were last checked for updates. Like the page, it falls back to `date`. Because
 * `date` advances whenever any market changes, save the result as `checked` to keep the day fixed.
 */
export const findLastCheck = (manifest: Manifest | undefined) => manifest?.checked ?? manifest?.date;

function explain<Result>(folder: string, work: Promise<Result>): Promise<Result> {
  return work.catch((cause: unknown) => {
    if (cause instanceof Failure)
      throw new ExplainedError(`${cause.detail} To start over, delete ${join(folder, manifestPath)}.`, {
        cause,
      });
    if (cause instanceof Error && 'syscall' in cause)
      throw new ExplainedError(`Cannot write to ${folder}: ${cause.message}`, { cause });
    throw cause;
  });
}
