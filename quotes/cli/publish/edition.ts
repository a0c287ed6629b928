/**
 * An edition is what one run of `publish` puts into a folder. It is organized by market: a state and plan year. Besides
 * plans, a market can have a declaration, with data such as ZIP codes and the crosswalk, which maps last year's plans
 * to their successors.
 */

import { isDeepStrictEqual } from 'node:util';
import { findNow } from '../../../src/lib/days.ts';
import type { MarketDeclaration, Plan } from '../../../src/plan/types.ts';
import type { Landscape } from '../../plan-files/landscape/landscape.ts';
import {
  type Contents,
  folderFormat,
  type Manifest,
  type MarketEntry,
  type MarketIndex,
} from '../../published/format.ts';
import { rxTermsCredit } from '../../rules/drugs/catalog.ts';
import { Insurers } from '../drugs/insurers.ts';
import { type DataFiles, unlessDamaged } from './data-files.ts';
import { DrugFiles } from './drug-files.ts';
import { writeMarket } from './market-files.ts';
import type { MarketName } from './options.ts';
import { writePlaces } from './place-files.ts';
import { PlanGroups } from './plan-groups.ts';

const credits = ['ZIP codes and cities: GeoNames (geonames.org), CC BY 4.0.', 'Counties: US Census Bureau.'];

export const toKey = ({ state, planYear }: MarketName): string => `${state} ${planYear}`;

/** Sorts by state, and then with the newest year first. */
export const byMarket = (a: MarketName, b: MarketName): number =>
  a.state.localeCompare(b.state) || b.planYear - a.planYear;

/** Compares two entries of the table of contents. `built` goes through JSON first, to drop undefined properties. */
export const isSameEntry = (built: MarketEntry | undefined, published: MarketEntry | undefined): boolean =>
  isDeepStrictEqual(built && JSON.parse(JSON.stringify(built)), published);

/**
 * Returns the market index to use. If this run has not checked the plans against CMS's landscape file (its list of
 * plans by county), the published result of that check is kept, provided that no plan has changed.
 */
async function keepCheck(files: DataFiles, built: MarketEntry, kept: MarketEntry | undefined) {
  if (kept === undefined || kept.index === built.index) return built.index;
  const [old, now] = [await unlessDamaged(files.read(kept.index)), await files.read(built.index)];
  const isChecked = ({ sources = [] }: MarketIndex) =>
    sources.some(({ source }) => source.landscape !== 'unchecked');
  const [origin] = now.sources ?? [];
  if (old?.plans !== now.plans || origin === undefined || isChecked(now) || !isChecked(old))
    return built.index;
  const sources = (old.sources ?? []).map((each) => ({
    ...each,
    source: { ...origin.source, landscape: each.source.landscape },
  }));
  return await files.write<MarketIndex>({ ...now, sources });
}

/** What CMS files show about a market, besides its plans. */
export interface FileFacts {
  /** The landscape files (CMS's lists of plans by county) that the market was checked against. */
  readonly landscapes: readonly Landscape[];
  /** The IDs of plans that the files list, but that could not be read. */
  readonly unreadable: ReadonlySet<string>;
}

export class Edition {
  readonly org: string;
  /** The IDs of the plans that no quote can find, because they have no plan year, or neither a state nor counties. */
  readonly unplaced: string[] = [];
  readonly insurers = new Insurers();
  readonly drugs = new DrugFiles();
  /** The facts about each market, by `toKey`. */
  readonly fileFacts = new Map<string, FileFacts>();
  readonly #plans = new PlanGroups();
  readonly #declared = new Map<string, MarketName & MarketDeclaration>();
  readonly #withdrawn = new Set<string>();

  constructor(org: string) {
    this.org = org;
  }

  addPlan(plan: Plan): void {
    if (this.#plans.add(plan)) this.insurers.add(plan);
    else this.unplaced.push(plan.objectId);
  }

  /** Merges `body` into the market's declaration, as `PATCH /v1/markets/{state}/{planYear}` does. */
  declare({ state, planYear }: MarketName, body: MarketDeclaration): void {
    const key = toKey({ state, planYear });
    this.#declared.set(key, { ...this.#declared.get(key), ...body, state, planYear });
  }

  hasPlans({ state, planYear }: MarketName): boolean {
    return this.#plans.has(state, planYear);
  }

  /** Marks a market's published data to be discarded. `chooseMarkets` may still keep it, to avoid losing real plans. */
  withdraw(market: MarketName): void {
    this.#withdrawn.add(toKey(market));
  }

  isWithdrawn(market: MarketName): boolean {
    return this.#withdrawn.has(toKey(market));
  }

  get isEmpty(): boolean {
    return this.#declared.size === 0 && this.drugs.isEmpty && this.listMarkets().length === 0;
  }

  /** Returns the states and years whose plans this edition replaces. */
  listMarkets() {
    return this.#plans.listMarkets();
  }

  /** Returns the states and years with plans or declarations, by `toKey`. */
  listNames(): Map<string, MarketName> {
    return new Map([...this.#declared.values(), ...this.listMarkets()].map((name) => [toKey(name), name]));
  }

  /**
   * Writes the files of one market, and returns its entry for the table of contents.
   * @param kept the published entry. If this edition has plans for the market, only the entry's crosswalk, ZIP codes,
   *   and drug lists are reused, and its landscape check if `keepCheck` allows that
   */
  async writeEntry(files: DataFiles, name: MarketName, kept: MarketEntry | undefined): Promise<MarketEntry> {
    const { crosswalk, zipCodes, ...declared } = { ...this.#declared.get(toKey(name)) };
    const plans =
      kept === undefined || this.hasPlans(name)
        ? await writeMarket(files, this.#plans, name, declared)
        : kept;
    const writeList = <List extends readonly unknown[]>(list: List) =>
      list.length === 0 ? undefined : files.write(list);
    return {
      ...plans,
      index: await keepCheck(files, plans, kept),
      crosswalk: crosswalk ? await writeList(crosswalk) : kept?.crosswalk,
      zipCodes: zipCodes ? await writeList(zipCodes) : kept?.zipCodes,
      drugLists: await this.drugs.writeLists(files, { ...plans, drugLists: kept?.drugLists }),
    };
  }

  /**
   * Writes the table of contents, and returns the manifest (the folder's root file) that points to it.
   *
   * @param previous the published manifest, whose date is kept if the contents have not changed
   */
  async writeContents(
    files: DataFiles,
    { markets, drugNames }: Omit<Contents, 'places'>,
    previous?: Manifest,
  ): Promise<Manifest> {
    const places = await writePlaces(files, markets);
    const contents = await files.write<Contents>({ markets, places, drugNames });
    const date = previous?.contents === contents ? previous.date : findNow().toISOString().slice(0, 10);
    const all = drugNames === undefined ? credits : [...credits, rxTermsCredit];
    return { format: folderFormat, date, org: this.org, credits: all, contents };
  }
}
