/** Where each plan of a state stands among its competitors: the answer to `GET /v1/markets/…/positions`. */
import { groupBy } from '../../../src/lib/group-by.ts';
import { fromCents } from '../../../src/plan/money.ts';
import { listCounties } from '../../../src/plan/rates/stated-rates.ts';
import { toHousehold } from '../../../src/plan/rating/household.ts';
import type { PlanCard } from '../../../src/plan/rating/rate-card.ts';
import type { MarketPositions, Position } from '../../../src/plan/types.ts';
import { isOfferedTo } from '../rating/eligibility.ts';
import { findSource, mergeSources, noteDifferences, toUnchecked } from '../rating/source.ts';
import { type Crosswalk, toPlanId } from '../renewal/crosswalk.ts';
import { listAssumptions } from './position-notes.ts';
import { type Area, type PositionChoice, priceAreas, type Sale, toFirstDay } from './position-prices.ts';
import { listLocalities, type StateMarket } from './state-market.ts';
import { changeRates, noteWhatIf, type WhatIf } from './what-if.ts';

export interface PositionRequest extends PositionChoice {
  readonly state: string;
  /** Whether a county is to be compared. A plan may have rates for those of other states, too. */
  readonly isWanted: (county: string) => boolean;
  readonly nameCounty: (county: string) => string;
  readonly whatIf?: WhatIf | undefined;
}

/** Yields after each small step. Returns undefined if the market has more than `maxPrices` or `maxPositions`. */
export function* findPositions(
  request: PositionRequest,
  stored: StateMarket,
  previous: StateMarket,
  crosswalk: Crosswalk,
): Generator<void, MarketPositions | undefined> {
  const current = request.whatIf === undefined ? stored : yield* changeRates(stored, request.whatIf);
  const localities = yield* listLocalities(current, previous, crosswalk, request.isWanted);
  const areas = localities && (yield* priceAreas(request, localities, crosswalk));
  if (localities === undefined || areas === undefined) return undefined;

  const unrated = yield* listUnrated(request, current);
  const byPlan = new Map<PlanCard, Position[]>(unrated.map((plan) => [plan, []]));
  for (const area of areas) {
    for (const sales of groupBy(area.sales.values(), ({ plan }) => plan.kind.metal).values()) {
      const rivals = toRivals(sales);
      for (const sale of sales) {
        const positions = byPlan.get(sale.plan) ?? [];
        positions.push(toPosition(area, sale, rivals));
        byPlan.set(sale.plan, positions);
        yield;
      }
    }
  }
  const { state, market, quarter, age } = request;
  const sources = new Map(
    localities.map(({ market: local }) => {
      const source = findSource(local);
      return [request.nameCounty(local.county), market === 'individual' ? source : toUnchecked(source)];
    }),
  );
  return {
    state,
    planYear: current.planYear,
    market,
    quarter,
    age,
    source: mergeSources([...sources.values()]),
    ratingAreas: areas.map(toRatingArea),
    assumptions: [
      ...noteWhatIf(request.whatIf),
      ...noteDifferences(sources),
      ...listAssumptions(request, { areas, localities, unrated, crosswalk }),
    ],
    items: [...byPlan]
      .sort(([a], [b]) => (a.objectId < b.objectId ? -1 : 1))
      .map(([{ objectId, planName, issuer, metalLevel, planType, kind }, positions]) => ({
        objectId,
        planName,
        issuer,
        metalLevel,
        planType,
        variant: kind.variant,
        positions,
      })),
  };
}

/** Returns the plans that would be compared if they had rates for any county, each once. */
function* listUnrated(choice: PositionChoice, { plans, planYear }: StateMarket): Generator<void, PlanCard[]> {
  const household = toHousehold([{ age: choice.age }], choice.market);
  const anywhere = { county: '', day: toFirstDay(planYear, choice.quarter) };
  const rated = new Set<string>();
  const unrated = new Map<string, PlanCard>();
  for (const plan of plans) {
    const { market, isDental, metal, standardId, variant } = plan.kind;
    if (market !== choice.market || isDental || (choice.metal ?? metal) !== metal) continue;
    if (!isOfferedTo(plan, household, anywhere)) continue;
    if (plan.rates.some((rates) => listCounties(rates).length > 0)) rated.add(standardId);
    else if (variant !== '00' || (choice.exchange === 'any' && !unrated.has(standardId)))
      unrated.set(standardId, plan);
    yield;
  }
  return [...unrated.values()].filter(({ kind }) => !rated.has(kind.standardId));
}

/** The plans of one metal level in a rating area. */
interface Rivals {
  /** A plan with several premiums in the area competes with its lowest. */
  readonly premiums: ReadonlyMap<PlanCard, number>;
  /** The plans whose premium is unknown somewhere in the area. */
  readonly unpriced: ReadonlySet<PlanCard>;
}

function toRivals(sales: readonly Sale[]): Rivals {
  const premiums = new Map<PlanCard, number>();
  const unpriced = new Set<PlanCard>();
  for (const { plan, premium } of sales) {
    if (typeof premium === 'number') premiums.set(plan, Math.min(premium, premiums.get(plan) ?? premium));
    else unpriced.add(plan);
  }
  return { premiums, unpriced };
}

/** Equal premiums share the better rank. */
function rankAmong({ premiums, unpriced }: Rivals, plan: PlanCard, premium: number) {
  let rank = 1;
  let lowest = premium;
  for (const [rival, price] of premiums) {
    if (price < premium && rival !== plan) rank += 1;
    lowest = Math.min(lowest, price);
  }
  return {
    rank,
    rankedCount: premiums.size,
    unpricedCount: unpriced.size - (unpriced.has(plan) ? 1 : 0),
    aboveLowest: fromCents(premium - lowest),
  };
}

function toPosition(area: Area, sale: Sale, rivals: Rivals): Position {
  const { plan, premium } = sale;
  const where = {
    ratingArea: area.ratingArea,
    countyCount: sale.counties.size,
    isWholeArea: sale.localityCount === area.localityCount,
  };
  if (typeof premium !== 'number') return { ...where, noPremium: premium };
  return {
    ...where,
    premium: fromCents(premium),
    ...(plan.kind.metal !== undefined && rankAmong(rivals, plan, premium)),
    ...compareWithBenchmarks(sale, premium),
    previous: compareWithLastYear(sale, premium),
  };
}

/** A range that left out a place without a benchmark could be too narrow, so there is none then. */
function compareWithBenchmarks({ benchmarks }: Sale, premium: number) {
  const distances: number[] = [];
  for (const benchmark of benchmarks) {
    if ('reason' in benchmark) return { noBenchmark: benchmark.reason };
    distances.push(fromCents(premium - benchmark.premium));
  }
  if (distances.length === 0) return {};
  return { aboveBenchmark: { min: Math.min(...distances), max: Math.max(...distances) } };
}

/**
 * A plan that has kept its id is compared with itself, whichever others were merged into it. Otherwise it is compared
 * with each predecessor, because an average would need their enrollment.
 */
function compareWithLastYear({ plan, predecessors }: Sale, premium: number): Position['previous'] {
  const all = [...predecessors.values()];
  const own = all.filter((former) => toPlanId(former.plan) === toPlanId(plan));
  return (own.length > 0 ? own : all)
    .sort((a, b) => (a.plan.objectId < b.plan.objectId ? -1 : 1))
    .map(({ plan: { objectId }, premium: former }) => {
      if (typeof former !== 'number') return { objectId };
      const change = premium - former;
      return {
        objectId,
        premium: fromCents(former),
        change: fromCents(change),
        changePercent: former === 0 ? undefined : Math.round((10_000 * change) / former) / 100,
      };
    });
}

function toRatingArea({ ratingArea, counties, benchmarks }: Area): MarketPositions['ratingAreas'][number] {
  return {
    ratingArea,
    counties: [...counties],
    benchmarks: [...benchmarks.values()].map(({ found, counties: where }) =>
      'reason' in found
        ? { counties: [...where], reason: found.reason, objectId: found.objectId }
        : { counties: [...where], premium: fromCents(found.premium), objectId: found.plan.objectId },
    ),
  };
}
