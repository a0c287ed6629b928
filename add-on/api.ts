/** Extension point: the API's operations that quote, and its lists by county or premium. */
import type { Context } from '../src/handlers/context.ts';
import type { Insurance } from '../src/handlers/insurance.ts';
import type { Metrics } from '../src/metrics/metrics.ts';

type Engines = Pick<Context, 'store' | 'search' | 'searchTimeoutMs'>;

/** Loads the code for quotes. With `INSURANCE=off`, the API does not call it. */
export type LoadQuoting = () => Promise<{
  openInsurance(engines: Engines, marketBytes: number, metrics: Metrics): Insurance;
}>;

export const loadQuoting: LoadQuoting | undefined = undefined;
