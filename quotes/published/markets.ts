/** The markets of a published folder. It loads only the files that a request needs, and keeps them in a cache. */

import { type County, stateOfCounty } from '../../src/plan/places/counties.ts';
import { checkAgainst } from '../../src/plan/rating/declaration.ts';
import { type Rates, toRates } from '../../src/plan/rating/premium.ts';
import { type RateCard, toPlanCard, toRateCard } from '../../src/plan/rating/rate-card.ts';
import type { DrugNames, Plan, Premium } from '../../src/plan/types.ts';
import { ZipCodes } from '../places/zip-codes.ts';
import type { Markets, StateChoice } from '../quoting/markets.ts';
import { toCatalog } from '../rules/drugs/catalog.ts';
import type { DrugData } from '../rules/drugs/household-drugs.ts';
import { type ListsByPlan, openLists, parsePlanId } from '../rules/drugs/lists.ts';
import { toCrosswalk, toPlanId } from '../rules/renewal/crosswalk.ts';
import { Cache, type Once } from './cache.ts';
import type { Folder } from './folder.ts';
import {
  type CountyFile,
  type CountyRates,
  type FileName,
  hasStateAndYear,
  type MarketEntry,
  type PlanList,
  toPlacesPart,
} from './format.ts';
import { memory, weighPlans, weighRates, weighTerms } from './memory.ts';
import { type PackedPlans, pick, unpackPlans } from './packed-plans.ts';
import { fromSteps, type PackedTerms, toPlanCards } from './packed-terms.ts';

/** Only what the folder has gets a key in the cache, so requests cannot make it grow beyond the folder. */
export class PublishedMarkets implements Markets {
  readonly folder: Folder;
  readonly #once: Once;

  /** @param cache of this edition alone */
  constructor(folder: Folder, cache = new Cache()) {
    this.folder = folder;
    this.#once = cache.borrow();
  }

  async years(county: string): Promise<number[]> {
    const state = stateOfCounty(county);
    return this.folder.contents.markets
      .filter((each) => each.state === state && each.counties.includes(county.slice(2)))
      .map(({ planYear }) => planYear);
  }

  async cards(county: string, planYear: number): Promise<readonly RateCard[]> {
    const market = this.#find(stateOfCounty(county), planYear);
    const name = market && (await this.#index(market)).counties[county];
    if (market === undefined || name === undefined) return [];
    return await this.#once(toCacheGroup(market), `cards ${county}`, async (count) => {
      const file = await this.#countyFile(market, name);
      const rates = file.rates.map((list) => list.map((each) => toRatesIn(county, each)));
      const groups = file.groups.map(async (group) => {
        const plans = await this.#termCards(market, group.terms);
        return plans.flatMap((plan, at) => toRateCard(plan, county, pick(rates, group.rates[at])) ?? []);
      });
      const cards = (await Promise.all(groups)).flat();
      count(cards.length * memory.rateCard + rates.flat().length * memory.countyRates);
      return cards;
    });
  }

  async statePlans({ state, planYear, variant }: StateChoice) {
    const market = this.#find(state, planYear);
    if (market === undefined) return [];
    const list = await this.#planList(market);
    return (await Promise.all(list.map(({ file }) => this.#variantCards(market, file, variant)))).flat();
  }

  async declaration(state: string, planYear: number) {
    const market = this.#find(state, planYear);
    if (market === undefined) return checkAgainst({}, planYear, () => false);
    return await this.#once(toCacheGroup(market), 'declaration', async () => {
      const index = await this.#index(market);
      const sold = new Set(index.soldPlans);
      return checkAgainst(index, planYear, (objectId) => sold.has(objectId));
    });
  }

  async crosswalk(state: string, planYear: number) {
    const name = this.#find(state, planYear)?.crosswalk;
    return name === undefined ? toCrosswalk() : await this.#open(name, name, toCrosswalk);
  }

  async drugs({ state, county }: County, planYear: number): Promise<DrugData> {
    const [lists, catalog] = await Promise.all([
      this.#drugLists(state, county, planYear),
      this.indexDrugs('catalog', toCatalog),
    ]);
    return { lists, catalog: catalog ?? noCatalog };
  }

  async drugNames(): Promise<DrugNames | undefined> {
    const name = this.folder.contents.drugNames;
    return name === undefined ? undefined : await this.#read(name, name);
  }

  /** Keeps an index of the drug names under a key. Returns undefined if the folder has none. */
  async indexDrugs<Value>(
    key: keyof typeof memory.drug,
    derive: (names: DrugNames) => Value,
  ): Promise<Value | undefined> {
    const name = this.folder.contents.drugNames;
    if (name === undefined) return undefined;
    return await this.#once(name, key, async (count) => {
      const names = await this.#read(name, name);
      count(names.items.reduce((sum, { products }) => sum + products.length, 0) * memory.drug[key]);
      return derive(names);
    });
  }

  async zipCodes(start: string): Promise<ZipCodes> {
    return (await this.#places(start)).table;
  }

  async countiesOf(state: string, zipCode: string): Promise<readonly string[]> {
    return (await this.#places(zipCode)).declared[state]?.[zipCode] ?? [];
  }

  /** Nobody else waits for this process. */
  async inTurns<Result>(steps: Iterator<void, Result>): Promise<Result> {
    for (;;) {
      const step = steps.next();
      if (step.done) return step.value;
    }
  }

  /** Returns the whole plans that have these IDs. */
  async findPlans(objectIds: readonly string[]): Promise<Plan[]> {
    const markets = this.folder.contents.markets.filter(
      (market) => market.hasOtherIds || objectIds.some((id) => hasStateAndYear(id, market)),
    );
    const isWanted = (id: string) => objectIds.includes(id);
    const files = markets.map(async (market) => {
      const groups = (await this.#planList(market)).filter((group) => group.objectIds.some(isWanted));
      return await Promise.all(groups.map(({ file }) => this.#read(file, file)));
    });
    const plans = (await Promise.all(files))
      .flat()
      .flatMap((packed) =>
        unpackPlans({ ...packed, plans: packed.plans.filter(({ objectId }) => isWanted(objectId)) }),
      );
    // A plan that is sold in two states is in both markets.
    return [...new Map(plans.map((plan) => [plan.objectId, plan])).values()];
  }

  /** Whether any county has a plan that is not a fictional example. It reads no further than the first. */
  async hasRealPlans(): Promise<boolean> {
    for (const market of this.folder.contents.markets) {
      const counties = Object.entries((await this.#index(market)).counties);
      const byFile = new Map(counties.map(([county, file]) => [file, county]));
      for (const county of byFile.values())
        if ((await this.cards(county, market.planYear)).some(({ plan }) => !plan.isFictional)) return true;
    }
    return false;
  }

  #find(state: string | undefined, planYear: number): MarketEntry | undefined {
    return this.folder.contents.markets.find((each) => each.state === state && each.planYear === planYear);
  }

  #index(market: MarketEntry) {
    return this.#read(toCacheGroup(market), market.index);
  }

  async #planList(market: MarketEntry): Promise<PlanList> {
    return await this.#read(toCacheGroup(market), (await this.#index(market)).plans);
  }

  async #drugLists(state: string, county: string, planYear: number): Promise<ListsByPlan> {
    const market = this.#find(state, planYear);
    const name = market?.drugLists;
    if (market === undefined || name === undefined) return new Map();
    return await this.#once(toCacheGroup(market), `drug-lists ${county}`, async (count) => {
      const [index, cards] = await Promise.all([
        this.#read(toCacheGroup(market), name),
        this.cards(county, planYear),
      ]);
      const issuerIds = new Set(cards.map(({ plan }) => parsePlanId(toPlanId(plan))?.issuerId));
      const opened = Object.entries(index)
        .filter(([issuerId]) => issuerIds.has(issuerId))
        .map(([, file]) => this.#open(toCacheGroup(market), file, openLists));
      const lists = new Map((await Promise.all(opened)).flatMap((each) => [...each]));
      count(lists.size * memory.mapEntry);
      return lists;
    });
  }

  /** Counties that share a file also share its tables of rates by age. */
  #countyFile(market: MarketEntry, name: FileName<CountyFile>) {
    return this.#once(toCacheGroup(market), `rates ${name}`, async (count) => {
      const file = await this.folder.read(name);
      count(weighRates(file));
      return { groups: file.groups, rates: file.rates.map((list) => toRates(list.map(toPremium))) };
    });
  }

  #termCards(market: MarketEntry, name: FileName<PackedTerms>) {
    return this.#once(toCacheGroup(market), `terms ${name}`, async (count) => {
      const packed = await this.folder.read(name);
      count(weighTerms(packed));
      return toPlanCards(packed);
    });
  }

  #variantCards(market: MarketEntry, name: FileName<PackedPlans>, variant: string) {
    return this.#once(toCacheGroup(market), `plans ${name} ${variant}`, async (count) => {
      const cards = unpackPlans(await this.folder.read(name))
        .map(toPlanCard)
        .filter(({ kind }) => (kind.variant ?? '01') === variant);
      count(weighPlans(cards));
      return cards;
    });
  }

  #places(start: string) {
    const name = this.folder.contents.places[toPlacesPart(start)];
    return this.#once(name ?? 'no places', 'places', async (count) => {
      count(memory.zipCodeTable);
      const part =
        name === undefined
          ? { cities: [], countySizes: {}, declared: {} }
          : await this.folder.read(name, (size) => count(size * memory.fileByte));
      return { table: new ZipCodes(part), declared: part.declared };
    });
  }

  #read<Content>(group: string, name: FileName<Content>): Promise<Content> {
    return this.#open(group, name, keep, 'file');
  }

  /** Keeps what `open` makes of a file, which must be no larger than a few copies of it. */
  #open<Content, Value>(
    group: string,
    name: FileName<Content>,
    open: (content: Content) => Value,
    use = 'opened',
  ): Promise<Value> {
    return this.#once(group, `${use} ${name}`, async (count) =>
      open(await this.folder.read(name, (size) => count(size * memory.fileByte))),
    );
  }
}

/** The cache group of a market. Any other file is a group of its own. */
const toCacheGroup = ({ state, planYear }: MarketEntry) => `${state} ${planYear}`;

const noCatalog = toCatalog();

const keep = <Content>(content: Content) => content;

/** Stands for the county, which its file does not name. */
const anyCounty = '';

const toPremium = ({ premium, isWhole, zipCodes }: CountyRates): Premium => ({
  ...premium,
  prices: fromSteps(premium.prices),
  tobaccoPrices: fromSteps(premium.tobaccoPrices),
  ...(isWhole && { counties: [anyCounty] }),
  ...(zipCodes && { zipCodes: { [anyCounty]: zipCodes } }),
});

function toRatesIn(county: string, rates: Rates): Rates {
  const zipCodes = rates.zipCodes?.[anyCounty];
  return {
    ...rates,
    counties: rates.counties.map(() => county),
    zipCodes: zipCodes && { [county]: zipCodes },
  };
}
