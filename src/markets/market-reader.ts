import type { Crosswalk } from '../plan/crosswalk.ts';
import type { Market } from '../plan/market.ts';
import type { RateCard } from '../plan/rate-card.ts';
import type { StateMarket } from '../plan/state-market.ts';
import type { MarketName } from '../store/markets.ts';
import { CountyCards } from './county-cards.ts';
import { CountyYears } from './county-years.ts';
import type { Entry } from './entry.ts';
import type { Holding, Lane } from './holding.ts';
import { StateCrosswalk } from './state-crosswalk.ts';
import { StateDeclaration } from './state-declaration.ts';
import { StatePlans } from './state-plans.ts';
import { StateZipCodes } from './state-zip-codes.ts';

/** The request that reads markets. */
export interface Asker {
  readonly principal: { readonly isAnonymous?: boolean };
  /** Aborted when the connection ends. */
  readonly signal: AbortSignal;
}

interface ReaderDeps {
  readonly holding: Holding;
  /** The number of the organization's last declaration. */
  readonly declarations: number;
  readonly asker: Asker;
  readonly acquireSlot?: (() => Disposable) | undefined;
}

/** Reads one organization's markets for one request. Every method throws `Failure`. */
export class MarketReader {
  readonly #deps: ReaderDeps;

  constructor(deps: ReaderDeps) {
    this.#deps = deps;
  }

  /** Returns the years of the plans that are sold in a county, newest first. Those without a year have `noYear`. */
  async years(county: string): Promise<number[]> {
    return (await this.#get(`years ${county}`, () => new CountyYears(county))).list();
  }

  async cards(county: string, planYear: number): Promise<readonly RateCard[]> {
    const create = () => new CountyCards(this.#deps.holding.cards, county, planYear);
    return (await this.#get(`cards ${county} ${planYear}`, create)).list();
  }

  async market(name: MarketName, county: string): Promise<Market> {
    const declaration = await this.#declaration(name);
    return declaration.toMarket(county, await this.cards(county, name.planYear));
  }

  /** @param fips the first two digits of the state's counties */
  async stateMarket(name: MarketName, fips: string, exchange: 'on' | 'any'): Promise<StateMarket> {
    const { state, planYear } = name;
    const read = async (variant: '00' | '01') => {
      const create = () => new StatePlans({ state, fips, planYear, variant });
      return (await this.#get(`plans ${state} ${planYear} ${variant}`, create, 'states')).list();
    };
    const declaration = await this.#declaration(name);
    const plans = [...(await read('01')), ...(exchange === 'any' ? await read('00') : [])];
    return { planYear, plans, toMarket: (county, cards) => declaration.toMarket(county, cards) };
  }

  /** Returns the counties that are declared for a ZIP code together with the plans of a state. */
  async countiesOf(org: string, state: string, zipCode: string): Promise<readonly string[]> {
    const key = `zip-codes ${state} ${this.#deps.declarations}`;
    return (await this.#get(key, () => new StateZipCodes(org, state))).counties.get(zipCode) ?? [];
  }

  /** Returns the successors, in `name.planYear`, of the plans of the year before. */
  async crosswalk(name: MarketName): Promise<Crosswalk> {
    const key = `crosswalk ${name.state} ${name.planYear} ${this.#deps.declarations}`;
    return (await this.#get(key, () => new StateCrosswalk(name))).rows;
  }

  /** A new declaration changes the key, and the former entry ages out. */
  #declaration(name: MarketName): Promise<StateDeclaration> {
    const key = `declaration ${name.state} ${name.planYear} ${this.#deps.declarations}`;
    return this.#get(key, () => new StateDeclaration(name));
  }

  async #get<Kind extends Entry>(key: string, create: () => Kind, lane: Lane = 'counties'): Promise<Kind> {
    const { holding, asker, acquireSlot } = this.#deps;
    const { isAnonymous = false } = asker.principal;
    // The first word of a key determines the kind of its entry.
    const kept = holding.find(key, isAnonymous);
    if (kept !== undefined) return kept as Kind;
    using _slot = acquireSlot?.();
    return (await holding.load(key, create, lane, { signal: asker.signal, isAnonymous })) as Kind;
  }
}
