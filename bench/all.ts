import type { Bench, LoneBench } from './bench.ts';
import { bookBench } from './book.ts';
import { countryBench } from './country.ts';
import { dayBench } from './day.ts';
import { drugsBench } from './drugs.ts';
import { failoverBench } from './failover.ts';
import { federalBench } from './federal.ts';
import { fetchBench } from './fetch.ts';
import { functionsBench } from './functions.ts';
import { growthBench } from './imports.ts';
import { publishBench } from './publish.ts';
import { quotesBench } from './quotes.ts';
import { requestBenches } from './requests.ts';
import { searchBench } from './search.ts';
import { stallsBench } from './stalls.ts';

/** All benchmarks, in the order in which they run. */
export const benches: readonly (Bench | LoneBench)[] = [
  ...requestBenches,
  functionsBench,
  failoverBench,
  searchBench,
  dayBench,
  federalBench,
  quotesBench,
  bookBench,
  drugsBench,
  stallsBench,
  countryBench,
  growthBench,
  fetchBench,
  publishBench,
];

/** Names of earlier versions, and the benchmarks that measure the same today. */
export const earlierNames: Readonly<Record<string, string>> = {
  layer: 'cached',
  'layer-elysia': 'cached-elysia',
  commit: 'create',
  pipeline: 'day',
  system: 'day',
  idle: 'day',
};
