import { groupBy } from '../../lib/group-by.ts';
import { listNewlyOptional } from '../../plan/rating/market-moves.ts';
import type { MarketMove } from '../../plan/types.ts';
import type { Caller } from '../../store/caller.ts';
import type { Store } from '../../store/connection.ts';
import { readDeclaration } from '../../store/markets.ts';
import { mayRead } from '../../store/reads.ts';
import type { OptionalPlans } from '../../store/transaction.ts';

/**
 * An organization can declare which plans a market must have to be complete. Adding or removing a plan would contradict
 * that list. This returns the plans that the transaction must therefore mark as optional in it.
 */
export async function findOptionalPlans(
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
