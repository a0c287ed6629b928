/** What the quotes for households and for groups share. */
import { Failure } from '../lib/failure.ts';
import type { MarketReader } from '../markets/market-reader.ts';
import type { Atlas, Location } from '../places/locate.ts';
import { loadZipCodes } from '../places/zip-codes.ts';
import type { Market } from '../plan/market.ts';
import { problem } from '../routes/answer.ts';
import type { MarketName } from '../store/markets.ts';

/** Counts each variant. A large county has about 200 plans a year, in up to seven variants. */
const maxPlans = 3_000;

export const refuse = (errors: { pointer: string; detail: string }[]) =>
  problem('invalid-body', { detail: 'Fix the problems listed in `errors`.', errors });

export const toAtlas = (markets: MarketReader, org: string): Atlas => ({
  zipCodes: loadZipCodes,
  countiesOf: (state, zipCode) => markets.countiesOf(org, state, zipCode),
});

export async function readMarket(markets: MarketReader, name: MarketName, county: string): Promise<Market> {
  const market = await markets.market(name, county);
  if (market.cards.length <= maxPlans) return market;
  throw new Failure(
    'invalid-body',
    `This county has more than 3,000 plan variants in ${name.planYear}, which is too many to quote.`,
  );
}

export function askForPlace(location: Exclude<Location, { kind: 'found' }>) {
  const { detail } = location;
  if (location.kind === 'refused') {
    return problem('invalid-body', { detail, errors: [{ pointer: `/${location.property}`, detail }] });
  }
  return problem('invalid-body', {
    detail,
    errors: [{ pointer: '/county', detail }],
    counties: [...location.counties],
  });
}
