import { dropOutdatedTexts } from '../../../insurance/rules/care/outdated-texts.ts';
import { listMarketMoves, listNewlyOptional } from '../../../insurance/rules/rating/market-moves.ts';
import { groupBy } from '../../../lib/group-by.ts';
import type { MarketMove } from '../../../plan/types.ts';
import type { Caller } from '../../../store/commit.ts';
import type { Store } from '../../../store/connection.ts';
import { readDeclaration } from '../../../store/markets.ts';
import { mayRead } from '../../../store/reads.ts';
import type { OptionalPlans } from '../../../store/transaction.ts';
import type { WriteRules } from '../../seam.ts';
import { patchRates } from './patch-rates.ts';

export const writeRules: WriteRules = { patchRates, dropOutdatedTexts, listMarketMoves, findOptionalPlans };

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
