import type { Metrics } from '../../src/metrics/metrics.ts';

type MarketFigures = Readonly<Record<'bytes' | 'maxBytes' | 'loads' | 'evictions', number>>;

/** Registers the metrics of an API process's cache of markets. A market is the plans of one state and plan year. */
export function measureMarkets(metrics: Metrics, markets: MarketFigures): void {
  metrics.gauge('planbase_market_bytes', 'Size of the markets in memory.', () => markets.bytes);
  metrics.gauge(
    'planbase_market_limit_bytes',
    'Maximum size of the markets in memory.',
    () => markets.maxBytes,
  );
  metrics.counted(
    'planbase_market_loads_total',
    "Loads of a county's rates or years, or of a declaration.",
    () => markets.loads,
  );
  metrics.counted(
    'planbase_market_evictions_total',
    'Loaded entries that were dropped to stay within the limit.',
    () => markets.evictions,
  );
}
