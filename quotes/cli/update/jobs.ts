/** Turns what a folder remembers into sets of files to fetch. */

import { UsageError } from '../../../src/commands/command.ts';
import { hasOwnExchange } from '../../rules/enrollment/exchanges.ts';
import type { Remembered } from '../fetch/request.ts';
import { type FileSet, listFileSets } from '../fetch/sources.ts';
import type { MarketName } from '../publish/options.ts';
import type { Job } from './read-set.ts';
import { chooseYears } from './years.ts';

export interface JobOptions {
  readonly thisYear: number;
  /** Of `addressOptions`. */
  readonly values: Readonly<Record<string, unknown>>;
  /** Whether a market is to be left alone. */
  isSkipped(market: MarketName): boolean;
}

/** Returns them by year. Throws a UsageError. */
export function listJobs(
  { states, markets }: Remembered,
  { thisYear, values, isSkipped }: JobOptions,
): Job[] {
  const wanted = Object.entries(states)
    .flatMap(([state, { latestYear }]) => {
      const published = markets.filter((each) => each.state === state).map(({ planYear }) => planYear);
      const { current, coming } = chooseYears(published, latestYear, thisYear);
      return [...current, ...coming].map((planYear) => ({
        state,
        planYear,
        isNew: coming.includes(planYear),
      }));
    })
    .filter((market) => !isSkipped(market))
    .sort((a, b) => a.planYear - b.planYear);
  return [...Map.groupBy(wanted, ({ planYear }) => planYear)].flatMap(([year, ofYear]) => {
    const names = ofYear.map(({ state }) => state);
    const sets =
      Object.keys(states).length === 1
        ? listFileSets(year, new Set(names), values)
        : split(year, names, values);
    return sets.map((set) => {
      const own = ofYear.filter(({ state }) => set.states?.has(state));
      const adding = own.filter(({ isNew }) => isNew).map(({ state }) => state);
      return { year, set, states: own.map(({ state }) => state), adding };
    });
  });
}

/** On a site with several states, the address of one exchange's file must not move the others to that exchange. */
function split(year: number, states: readonly string[], values: JobOptions['values']): FileSet[] {
  const own = new Set(states.filter((state) => hasOwnExchange(state, year)));
  if (own.size > 1 && values['exchange-url'] !== undefined)
    throw new UsageError(
      `--exchange-url is for one state, and the site has ${[...own].join(', ')}. Use --base-url.`,
    );
  const federal = new Set(states).difference(own);
  return [
    ...(own.size > 0 ? listFileSets(year, own, { ...values, 'plans-url': undefined }) : []),
    ...(federal.size > 0 ? listFileSets(year, federal, { ...values, 'exchange-url': undefined }) : []),
  ];
}
