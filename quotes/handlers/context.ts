import type { Context } from '../../src/handlers/context.ts';
import type { Markets } from '../markets/markets.ts';

export interface QuotingContext extends Context {
  readonly markets: Markets;
}

/** For operations on stored data. With `INSURANCE=off`, they have no markets in memory. */
export interface DataContext extends Context {
  readonly markets?: Markets;
}
