import { type MarketName, toMarketPath } from '../../insurance/plan-files/declarations.ts';

/**
 * Requests the stored metadata of a market (one state and year), including `optionalPlans`. An older API refuses that
 * parameter with 400, so the request is then repeated without it.
 */
export async function requestMarket(
  request: (path: string) => Promise<Response>,
  market: MarketName,
): Promise<Response> {
  const response = await request(`${toMarketPath(market)}&hasOptionalPlans=true`);
  return response.status === 400 ? await request(toMarketPath(market)) : response;
}
