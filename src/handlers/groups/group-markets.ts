import { Failure } from '../../lib/failure.ts';
import type { MarketReader } from '../../markets/market-reader.ts';
import type { County } from '../../places/counties.ts';
import { type Address, type Location, locate } from '../../places/locate.ts';
import type { Market } from '../../plan/market.ts';
import { readMarket, toAtlas } from '../quoting.ts';

/** People times plan variants, over all counties. */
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

  locate(address: Address): Promise<Location> {
    return locate(address, toAtlas(this.#reader, this.#org));
  }

  /**
   * Returns a county's market, in which the caller will price this many people.
   *
   * @throws {Failure} `invalid-body` if that is more than one request may calculate
   */
  async charge({ county, state }: County, people: number): Promise<Market> {
    const market = await readMarket(this.#reader, { org: this.#org, state, planYear: this.planYear }, county);
    this.#work += people * market.cards.length;
    if (this.#work <= maxWork) return market;
    const detail =
      'This census times the plans where it is quoted exceeds 50 million premiums. Send it in parts.';
    throw new Failure('invalid-body', detail);
  }
}
