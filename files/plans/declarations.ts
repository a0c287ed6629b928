/**
 * Builds the bodies of `PATCH /v1/markets/{state}/{planYear}`, called declarations. A market is an organization's plans
 * in one state and year. Its declaration holds metadata, above all the list of "benchmark plans," which must all be
 * stored before a tax credit can be calculated. Sending that list declares the market complete.
 */

import { count } from '../../src/lib/count.ts';
import { groupBy } from '../../src/lib/group-by.ts';
import { countsTowardBenchmark, findKind } from '../../src/plan/kind.ts';
import { stateOfCounty } from '../../src/plan/places/counties.ts';
import { listSoldCounties } from '../../src/plan/rates/stated-rates.ts';
import type { MarketName, Plan } from '../../src/plan/types.ts';
import type { components } from '../../src/routes/generated/types.ts';
import type { MarketFact, Renewal } from './market-facts.ts';

export type MarketDeclaration = components['schemas']['MarketDeclaration'];
type Part<Name extends keyof MarketDeclaration> = NonNullable<MarketDeclaration[Name]>;

export type Sources = Part<'sources'>;

export type { MarketName };

export interface Declaration {
  readonly market: MarketName;
  /** Has only one of the market's lists, so that each request stays small. */
  readonly body: MarketDeclaration;
  /**
   * A fallback body, which is sent if the API refuses one of `objectIds`. Without `objectIds`, any refused plan counts.
   */
  readonly ifRefused?: { readonly objectIds?: ReadonlySet<string>; readonly body: MarketDeclaration };
}

/** Chooses between a declaration's body and its fallback. `refused` has the IDs of the plans that the API refused. */
export function settle({ market, body, ifRefused }: Declaration, refused: readonly string[]): Declaration {
  const isAffected = refused.some((objectId) => ifRefused?.objectIds?.has(objectId) ?? true);
  return { market, body: (isAffected && ifRefused?.body) || body };
}

export const toMarketPath = ({ org, state, planYear }: MarketName): string =>
  `/v1/markets/${encodeURIComponent(state)}/${planYear}?${new URLSearchParams({ org })}`;

/** Clears a market's benchmark plans, so that no tax credit is calculated from a half-finished import. */
export const toWithdrawal = (market: MarketName): Declaration => ({ market, body: { benchmarkPlans: [] } });

/**
 * Clears the publisher, the date, and the result of the check against the government's published prices. They are
 * outdated once plans change.
 */
export const toSourceWithdrawal = (market: MarketName): Declaration => ({ market, body: { sources: [] } });

/** Returns the markets whose quotes may show these plans. A plan without a state is quoted in its counties. */
export function listQuotingMarkets(plans: readonly (Plan | undefined)[]): MarketName[] {
  const markets = new Map<string, MarketName>();
  for (const plan of plans) {
    if (plan?.planYear === undefined) continue;
    const { _org: org, planYear } = plan;
    for (const state of new Set(
      plan.state === undefined ? listSoldCounties(plan).map(stateOfCounty) : [plan.state],
    ))
      if (state !== undefined) markets.set(`${state} ${planYear}`, { org, state, planYear });
  }
  return [...markets.values()];
}

/** Returns undefined for a plan without a state or year. */
export function findMarket({ _org: org, state, planYear }: Plan): MarketName | undefined {
  return state === undefined || planYear === undefined ? undefined : { org, state, planYear };
}

export function describeDeclaration({ market, body }: Declaration): string {
  const name = `${market.state} ${market.planYear}`;
  if (body.sources !== undefined) return `${name}: ${describeSources(body.sources)}`;
  if (body.zipCodes !== undefined)
    return `${name}: the counties of ${count(body.zipCodes.length, 'ZIP code')}`;
  if (body.crosswalk !== undefined)
    return `${name}: the renewals of ${count(new Set(body.crosswalk.map(({ from }) => from)).size, 'plan')}`;
  const silver = (body.benchmarkPlans ?? []).filter(({ kind }) => kind === 'silver');
  const plans = count(silver.flatMap(({ objectIds }) => objectIds).length, 'silver plan');
  return `${name}: the whole market has ${plans} on the exchange`;
}

function describeSources(sources: Sources): string {
  const { publisher = 'an unknown publisher', date } = sources[0]?.source ?? {};
  const results = sources.flatMap(({ source: { landscape }, counties }) =>
    landscape === 'unchecked'
      ? []
      : `${landscape} in ${counties ? count(counties.length, 'county', 'counties') : 'all counties'}`,
  );
  const check =
    results.length === 0
      ? 'not checked against a landscape file'
      : `the landscape file ${results.join(' and ')}`;
  return `plans from ${publisher}${date === undefined ? '' : ` as of ${date}`}; ${check}`;
}

interface BenchmarkPlan {
  readonly kind: 'silver' | 'dental';
  /** Empty if the plan is sold statewide, or if its counties are unknown. */
  readonly counties: readonly string[];
}

interface Market {
  readonly name: MarketName;
  readonly benchmarkPlans: Map<string, BenchmarkPlan>;
  isWhole: boolean;
  renewals?: readonly Renewal[];
}

/** Collects the plans and facts of an import by market. */
export class Declarations {
  readonly #markets = new Map<string, Market>();
  readonly #zipCodes = new Map<string, Part<'zipCodes'>>();
  readonly #scope: Scope;

  constructor(scope: Scope) {
    this.#scope = scope;
  }

  addFact(org: string, fact: MarketFact): void {
    if (fact.kind === 'zip-counties') {
      const zipCodes = Object.entries(fact.counties).map(([zipCode, counties]) => ({
        zipCode,
        counties: [...counties],
      }));
      this.#zipCodes.set(fact.state, zipCodes);
      return;
    }
    const market = this.#open({ org, state: fact.state, planYear: fact.planYear });
    if (fact.kind === 'renewals') {
      market.renewals = [...(market.renewals ?? []), ...fact.renewals];
      return;
    }
    for (const { objectId, benchmark: kind, counties = [] } of fact.plans) {
      if (kind === undefined) continue;
      market.benchmarkPlans.set(objectId, { kind, counties });
      // Tax credits are based on silver plans, so files without any cannot make a market complete.
      if (this.#scope === 'listed' && kind === 'silver') market.isWhole = true;
    }
  }

  addPlan(plan: Plan): void {
    const name = findMarket(plan);
    if (name === undefined) return;
    const market = this.#open(name);
    const kind = findKind(plan);
    if (!countsTowardBenchmark(kind)) return;
    // Keeps an entry that `addFact` made from the federal files. That entry has all counties that the plan serves, not
    // only those with rates, so quotes can tell where rates are missing.
    if (!market.benchmarkPlans.has(plan.objectId))
      market.benchmarkPlans.set(plan.objectId, {
        kind: kind.isDental ? 'dental' : 'silver',
        counties: listSoldCounties(plan),
      });
    if (this.#scope === 'whole') market.isWhole = true;
  }

  /** Returns the plan's market if the plan counts toward a benchmark that this import declares. */
  findWhole(plan: Plan): MarketName | undefined {
    const name = findMarket(plan);
    const market = name && this.#markets.get(toMarketPath(name));
    return market?.isWhole && countsTowardBenchmark(findKind(plan)) ? market.name : undefined;
  }

  /**
   * Whether the import has ZIP codes but no market to store them in. ZIP codes are stored by state and plan year, and
   * the file of ZIP codes names no year.
   */
  get lacksYears(): boolean {
    return this.#zipCodes.size > 0 && this.#markets.size === 0;
  }

  get zipCodeStates(): string[] {
    return [...this.#zipCodes.keys()];
  }

  /** Adds a market that gets the ZIP codes of its state. */
  addMarket(name: MarketName): void {
    this.#open(name);
  }

  /**
   * Benchmarks come first: they were cleared before the import, and must be restored even if the API refuses a later
   * list.
   */
  *list(): Generator<Declaration> {
    for (const { name: market, benchmarkPlans, isWhole } of this.#markets.values())
      if (isWhole) yield { market, body: { benchmarkPlans: groupPlans(benchmarkPlans) } };
    for (const { name: market, renewals } of this.#markets.values()) {
      const zipCodes = this.#zipCodes.get(market.state);
      if (zipCodes !== undefined) yield { market, body: { zipCodes } };
      if (renewals !== undefined) yield { market, body: { crosswalk: groupRenewals(renewals) } };
    }
  }

  #open(name: MarketName): Market {
    const key = toMarketPath(name);
    const market = this.#markets.get(key) ?? { name, benchmarkPlans: new Map(), isWhole: false };
    this.#markets.set(key, market);
    return market;
  }
}

/**
 * Which markets to declare complete: those that CMS files list (`listed`), all that have plans in the import (`whole`),
 * or none (`extract`).
 */
export type Scope = 'listed' | 'whole' | 'extract';

function groupPlans(plans: ReadonlyMap<string, BenchmarkPlan>): Part<'benchmarkPlans'> {
  const groups = new Map<string, BenchmarkPlan & { readonly objectIds: string[] }>();
  for (const [objectId, plan] of [...plans].sort(([a], [b]) => (a < b ? -1 : 1))) {
    const key = `${plan.kind} ${plan.counties}`;
    const group = groups.get(key) ?? { ...plan, objectIds: [] };
    group.objectIds.push(objectId);
    groups.set(key, group);
  }
  return [...groups.values()].map(({ kind, counties, objectIds }) =>
    counties.length === 0 ? { kind, objectIds } : { kind, counties: [...counties], objectIds },
  );
}

/**
 * Merges equal renewals. A renewal says which plan succeeds one of last year's. The federal crosswalk file repeats it
 * for each county, or for each ZIP code of a partial county.
 */
function groupRenewals(renewals: readonly Renewal[]): Part<'crosswalk'> {
  const groups = groupBy(renewals, ({ from, to, ageOffTo, reason, county, zipCode }) =>
    JSON.stringify([from, to, ageOffTo, reason, zipCode === undefined ? '' : county]),
  );
  return [...groups.values()].map((rows) => {
    // No group is empty.
    const { from, to, ageOffTo, reason } = rows[0] as Renewal;
    const counties = [...new Set(rows.map(({ county }) => county))];
    const zipCodes = [...new Set(rows.flatMap(({ zipCode }) => zipCode ?? []))];
    return {
      from,
      ...(to !== undefined && { to }),
      ...(ageOffTo !== undefined && { ageOffTo }),
      reason,
      counties,
      ...(zipCodes.length > 0 && { zipCodes }),
    };
  });
}
