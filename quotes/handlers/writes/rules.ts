import { patchRates } from '../../../src/handlers/patch/patch-rates.ts';
import type { WriteRules } from '../../../src/handlers/seam.ts';
import { groupBy } from '../../../src/lib/group-by.ts';
import { dropOutdatedTexts } from '../../../src/plan/care/outdated-texts.ts';
import { withoutStaleTexts } from '../../../src/plan/care/stale-texts.ts';
import { listMarketMoves, listNewlyOptional } from '../../../src/plan/rating/market-moves.ts';
import type { MarketMove } from '../../../src/plan/types.ts';
import type { Caller } from '../../../src/store/caller.ts';
import type { Store } from '../../../src/store/connection.ts';
import { readDeclaration } from '../../../src/store/markets.ts';
import { mayRead } from '../../../src/store/reads.ts';
import type { OptionalPlans } from '../../../src/store/transaction.ts';

export const writeRules: WriteRules = {
  patchRates,
  withoutStaleTexts,
  dropOutdatedTexts,
  listMarketMoves,
  findOptionalPlans,
};

async function findOptionalPlans(
  store: Store,
  caller: Caller,
  moves: readonly MarketMove[],
): Promise<OptionalPlans[]> {
  const found: OptionalPlans[] = [];
  for (const inMarket of groupBy(moves, ({ market }) => JSON.stringify(market)).values()) {
    const market = inMarket[0]?.market;
    if (market === undefined || !mayRead(caller, market.org)) continue;
    const objectIds = listNewlyOptional(await readDeclaration(store, market, ['benchmarkPlans']), inMarket);
    if (objectIds.length > 0) found.push({ market, objectIds });
  }
  return found;
}
