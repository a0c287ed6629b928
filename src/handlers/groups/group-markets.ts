import { Failure } from '../../lib/failure.ts';
import type { MarketReader } from '../../markets/market-reader.ts';
import type { County } from '../../places/counties.ts';
import { type Address, type Location, locate } from '../../places/locate.ts';
import type { Market } from '../../plan/market.ts';

/** People times plan variants, over all counties: a few seconds of calculation. */
const maxWork = 50_000_000;

/** The places and markets of one group quote. */
export class GroupMarkets {
  readonly #reader: MarketReader;
  readonly #org: string;
  readonly planYear: number;
  #work = 0;

  constructor(reader: MarketReader, org: string, planYear: number) {
    this.#reader = reader;
    this.#org = org;
    this.planYear = planYear;
  }

  /** The Census Bureau's counties of a ZIP code are stored by state, which only a first guess tells. */
  async locate(address: Address): Promise<Location> {
    const guess = await locate(address);
    if (guess.kind !== 'found' || address.zipCode === undefined) return guess;
    const counties = await this.#reader.countiesOf(this.#toName(guess), address.zipCode);
    return counties === undefined ? guess : await locate(address, counties);
  }

  /**
   * Returns a county's market, in which the caller will price this many people.
   *
   * @throws {Failure} `invalid-body` if that is more than one request may calculate
   */
  async charge(county: County, people: number): Promise<Market> {
    const market = await this.#reader.market(this.#toName(county), county.county);
    this.#work += people * market.cards.length;
    if (this.#work <= maxWork) return market;
    const detail =
      'This census times the plans where it is quoted exceeds 50 million premiums. Send it in parts.';
    throw new Failure('invalid-body', detail);
  }

  #toName({ state }: County) {
    return { org: this.#org, state, planYear: this.planYear };
  }
}
