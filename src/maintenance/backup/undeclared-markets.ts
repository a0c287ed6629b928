import { countsTowardBenchmark, findKind } from '../../plan/kind.ts';
import type { Plan } from '../../plan/types.ts';
import { readPlans } from '../../store/backup.ts';
import type { Store } from '../../store/connection.ts';
import { readHead } from '../../store/feed/exports.ts';
import { type MarketName, readDeclaration } from '../../store/markets.ts';

/**
 * Returns the markets that have silver plans but no declared benchmark plans, and so no tax credit. It reads all plans
 * from Redis, because the search index is still filling after a loss. Throws `Failure('unavailable')`.
 */
export async function findUndeclaredMarkets(store: Store, signal: AbortSignal): Promise<MarketName[]> {
  const markets = new Map<string, MarketName>();
  const head = Number(await readHead(store));
  for (
    let page = await readPlans(store, '0', head);
    page;
    page = await readPlans(store, page.reached, head)
  ) {
    signal.throwIfAborted();
    for (const { org, body } of page.records) {
      const plan: Plan = JSON.parse(body);
      const { state, planYear } = plan;
      const kind = findKind(plan);
      if (state === undefined || planYear === undefined || kind.isDental) continue;
      if (countsTowardBenchmark(kind)) markets.set(`${org} ${state} ${planYear}`, { org, state, planYear });
    }
  }
  const undeclared: MarketName[] = [];
  for (const [, market] of [...markets].sort(([a], [b]) => (a < b ? -1 : 1))) {
    const { benchmarkPlans } = await readDeclaration(store, market, ['benchmarkPlans']);
    if (benchmarkPlans === undefined) undeclared.push(market);
  }
  return undeclared;
}
