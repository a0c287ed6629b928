/** The operations for employers and analysts. They are apart from `operations.ts`, so that no shopper downloads them. */
import type { GroupQuoteRequest } from '../../src/plan/types.ts';
import { createGroupQuoteInput, listPositionsInput } from '../../src/routes/generated/inputs.ts';
import { quoteGroup } from '../quoting/group.ts';
import { type PositionsRequest, rankPlans } from '../quoting/positions.ts';
import type { PublishedMarkets } from './markets.ts';
import { readBody, readQuery, requireOrg } from './operations.ts';

export async function createGroupQuote(markets: PublishedMarkets, body: Uint8Array) {
  return await quoteGroup(
    markets,
    requireOrg(markets, readBody<GroupQuoteRequest>(createGroupQuoteInput, body)),
  );
}

export async function listPositions(
  markets: PublishedMarkets,
  path: Record<'state' | 'planYear', string>,
  query: string,
) {
  return await rankPlans(
    markets,
    requireOrg(markets, readQuery<PositionsRequest>(listPositionsInput, query, path)),
  );
}
