import { type MarketName, toMarketPath } from '../../insurance/plan-files/declarations.ts';

/** Requests a market's declaration with its `optionalPlans`, or without them from an API that refuses the parameter. */
export async function requestMarket(
  request: (path: string) => Promise<Response>,
  market: MarketName,
): Promise<Response> {
  const response = await request(`${toMarketPath(market)}&hasOptionalPlans=true`);
  return response.status === 400 ? await request(toMarketPath(market)) : response;
}
