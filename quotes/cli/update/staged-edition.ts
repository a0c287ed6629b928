/** An edition whose markets wait on disk, so that only one set of files has its plans in memory at a time. */

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { MarketEntry } from '../../published/format.ts';
import { DataFiles } from '../publish/data-files.ts';
import { Edition, isSameEntry, toKey } from '../publish/edition.ts';
import type { MarketName } from '../publish/options.ts';
import type { Site } from '../publish/site.ts';

export class StagedEdition extends Edition {
  readonly #site: Site;
  readonly #scratch: string;
  readonly #markets = new Map<string, { readonly entry: MarketEntry; readonly paths: ReadonlySet<string> }>();

  /** @param scratch an empty folder, which the caller removes */
  constructor(org: string, site: Site, scratch: string) {
    super(org);
    this.#site = site;
    this.#scratch = scratch;
  }

  /** Takes a market from another edition, with what it keeps of the published one. */
  async stage(part: Edition, name: MarketName): Promise<void> {
    const paths = new Set<string>();
    const files = new DataFiles({
      read: (path) => readFile(join(paths.has(path) ? this.#scratch : this.#site.folder, path)),
      write: async (path, bytes) => {
        await Bun.write(join(this.#scratch, path), bytes);
        paths.add(path);
      },
    });
    this.#markets.set(toKey(name), {
      entry: await part.writeEntry(files, name, this.#findLive(name)),
      paths,
    });
    const facts = part.fileFacts.get(toKey(name));
    if (facts !== undefined) this.fileFacts.set(toKey(name), facts);
  }

  /** Whether a market is staged, and differs from the published one. */
  isChanged(name: MarketName): boolean {
    const entry = this.#markets.get(toKey(name))?.entry;
    return entry !== undefined && !isSameEntry(entry, this.#findLive(name));
  }

  #findLive(name: MarketName): MarketEntry | undefined {
    return this.#site.previous?.contents.markets.find((each) => toKey(each) === toKey(name));
  }

  override hasPlans(name: MarketName): boolean {
    return this.#markets.has(toKey(name));
  }

  override listMarkets() {
    return [...this.#markets.values()].map(({ entry: { state, planYear, counties } }) => ({
      state,
      planYear,
      hasRates: counties !== '',
    }));
  }

  override async writeEntry(files: DataFiles, name: MarketName, kept: MarketEntry | undefined) {
    const staged = this.#markets.get(toKey(name));
    if (staged === undefined) return await super.writeEntry(files, name, kept);
    for (const path of staged.paths) await files.writeText(await readFile(join(this.#scratch, path), 'utf8'));
    return staged.entry;
  }
}
