import { Failure } from '../../src/lib/failure.ts';
import type { County } from '../../src/plan/places/counties.ts';
import type { Market } from '../../src/plan/rating/market.ts';
import { type Markets, readMarket } from './markets.ts';

/** People times plan variants, over all counties. */
const maxWork = 50_000_000;

/** The markets of one group quote. */
export class GroupMarkets {
  readonly #markets: Markets;
  readonly planYear: number;
  #work = 0;

  constructor(markets: Markets, planYear: number) {
    this.#markets = markets;
    this.planYear = planYear;
  }

  /**
   * Returns a county's market, in which the caller will price this many people.
   *
   * @throws {Failure} `invalid-body` if that is more than one request may calculate
   */
  async charge(county: County, people: number): Promise<Market> {
    const market = await readMarket(this.#markets, county, this.planYear);
    this.#work += people * market.cards.length;
    if (this.#work <= maxWork) return market;
    const detail =
      'This census times the plans where it is quoted exceeds 50 million premiums. Send it in parts.';
    throw new Failure('invalid-body', detail);
  }
}
