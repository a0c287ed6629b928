/** The files in `data/` of a published folder. */
import { readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { readData } from '../../src/published/folder.ts';
import {
  type Contents,
  type FileName,
  isFileName,
  toDataPath,
  toFileName,
} from '../../src/published/format.ts';
import type { Target } from './target.ts';

export class DataFiles {
  readonly #target: Target;
  readonly #written = new Set<string>();

  constructor(target: Target) {
    this.#target = target;
  }

  write<Content>(content: Content): Promise<FileName<Content>> {
    return this.writeText(JSON.stringify(content));
  }

  async writeText(json: string): Promise<string> {
    const bytes = new TextEncoder().encode(json);
    const name = await toFileName(bytes);
    if (!this.#written.has(name)) await this.#target.write(toDataPath(name), bytes);
    this.#written.add(name);
    return name;
  }

  /** Throws `Failure` if the file is missing or damaged. */
  read<Content>(name: FileName<Content>): Promise<Content> {
    return readData(this.#target.read, name);
  }

  /** Returns the files that these contents lead to. Throws `Failure` if one is missing or damaged. */
  async list(name: FileName<Contents>): Promise<Set<string>> {
    const { markets, places, drugNames } = await this.read(name);
    const names = new Set<string | undefined>([name, drugNames, ...Object.values(places)]);
    for (const market of markets) {
      names.add(market.crosswalk).add(market.zipCodes).add(market.index).add(market.drugLists);
      for (const file of Object.values(market.drugLists ? await this.read(market.drugLists) : {}))
        names.add(file);
      const { counties, plans } = await this.read(market.index);
      names.add(plans);
      for (const { file } of await this.read(plans)) names.add(file);
      for (const county of new Set(Object.values(counties))) {
        names.add(county);
        for (const { terms } of (await this.read(county)).groups) names.add(terms);
      }
    }
    const found = new Set([...names].filter(isFileName));
    for (const each of found) if (!this.#written.has(each)) await this.read(each);
    return found;
  }

  /** Deletes the other files that `publish` wrote. Only such a file has the digest of its content as its name. */
  async keepOnly(folder: string, kept: ReadonlySet<string>): Promise<void> {
    for (const entry of await readdir(join(folder, 'data'), { withFileTypes: true })) {
      const name = entry.name.replace(/\.json$/, '');
      if (!entry.isFile() || name === entry.name || !isFileName(name) || kept.has(name)) continue;
      const path = join(folder, toDataPath(name));
      if ((await toFileName(await readFile(path))) === name) await rm(path);
    }
  }
}
