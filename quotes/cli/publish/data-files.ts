/** The files in `data/` of a published folder. */

import { Failure } from '../../../src/lib/failure.ts';
import { readData } from '../../published/folder.ts';
import { type Contents, type FileName, isFileName, toDataPath, toFileName } from '../../published/format.ts';
import type { Target } from './target.ts';

/** Returns undefined if a file is missing or damaged. */
export const unlessDamaged = <Result>(reading: Promise<Result>): Promise<Result | undefined> =>
  reading.catch((error: unknown) => (error instanceof Failure ? undefined : Promise.reject(error)));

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

  /** Returns an overlay that reads through to these files, but keeps its writes in memory until `commit`. */
  draft(): { readonly files: DataFiles; commit(): Promise<void> } {
    const drafts = new Map<string, Uint8Array<ArrayBuffer>>();
    const files = new DataFiles({
      read: async (path) => drafts.get(path) ?? (await this.#target.read(path)),
      write: async (path, bytes) => void drafts.set(path, bytes),
    });
    const commit = async () => {
      for (const [path, bytes] of drafts) await this.#target.write(path, bytes);
      for (const name of files.#written) this.#written.add(name);
    };
    return { files, commit };
  }

  /** Throws `Failure` if the file is missing or damaged. */
  read<Content>(name: FileName<Content>): Promise<Content> {
    return readData(this.#target.read, name);
  }

  /** Returns all files reachable from a table of contents. Throws `Failure` if one is missing or damaged. */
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
}
