import { countsTowardBenchmark, findKind } from '../../plan/kind.ts';
import type { Plan } from '../../plan/types.ts';
import { readPlans } from '../../store/backup.ts';
import type { Store } from '../../store/connection.ts';
import { readHead } from '../../store/feed/exports.ts';
import { type MarketName, readDeclaration } from '../../store/markets.ts';

/**
 * Returns the markets (an organization's plans for one state and year) that have silver plans but no declared benchmark
 * plans. Those are the plans from which the premium tax credit is calculated, so quotes in such a market have no
 * credit. This function reads all plans from Redis, because the search index is still filling after a loss. Throws
 * `Failure('unavailable')`.
 */
export async function findUndeclaredMarkets(store: Store, signal: AbortSignal): Promise<MarketName[]> {
  const markets = new Map<string, MarketName>();
  for await (const { market, plan } of readMarketPlans(store, signal)) {
    const { org, state, planYear } = market;
    const kind = findKind(plan);
    if (!kind.isDental && countsTowardBenchmark(kind)) markets.set(`${org} ${state} ${planYear}`, market);
  }
  const undeclared: MarketName[] = [];
  for (const [, market] of [...markets].sort(([a], [b]) => (a < b ? -1 : 1))) {
    const { benchmarkPlans } = await readDeclaration(store, market, ['benchmarkPlans']);
    if (benchmarkPlans === undefined) undeclared.push(market);
  }
  return undeclared;
}

/** Whether any stored plan belongs to a market. Throws `Failure('unavailable')`. */
export async function hasMarkets(store: Store, signal: AbortSignal): Promise<boolean> {
  const { done } = await readMarketPlans(store, signal).next();
  return !done;
}

/** Yields the plans that have a state and a plan year. */
async function* readMarketPlans(
  store: Store,
  signal: AbortSignal,
): AsyncGenerator<{ readonly market: MarketName; readonly plan: Plan }> {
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
      if (state !== undefined && planYear !== undefined) yield { market: { org, state, planYear }, plan };
    }
  }
}
