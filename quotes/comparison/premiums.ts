/** Measures how a plan's premiums move, at every age, with and without tobacco, and in every family tier. */

import { groupBy } from '../../src/lib/group-by.ts';
import { narrow } from '../../src/lib/narrow.ts';
import { listCounties } from '../../src/plan/rates/stated-rates.ts';
import { type Household, toHousehold } from '../../src/plan/rating/household.ts';
import { ageBands, isValidOn, priceHousehold, type Rates } from '../../src/plan/rating/premium.ts';
import { listRatesIn, type PlanCard } from '../../src/plan/rating/rate-card.ts';
import type { Evidence } from './evidence.ts';
import { isFar, type Move } from './moves.ts';

const repeat = (length: number, age: number) => Array.from({ length }, () => ({ age }));

const singles = [false, true].flatMap((usesTobacco) =>
  ageBands.map((age) => toHousehold([{ age, usesTobacco }])),
);
const families = [1, 2].flatMap((adults) =>
  [0, 1, 2, 3].map((children) => toHousehold([...repeat(adults, 40), ...repeat(children, 8)])),
);

/** The former and the new rates of some counties. */
interface Pair {
  readonly former: Rates;
  readonly rates: Rates | undefined;
  readonly counties: readonly string[];
}

const holdsAtStartOf = (rates: Rates, { validFrom }: Rates): boolean =>
  validFrom === undefined ? rates.isFirst : isValidOn(rates, validFrom);

/** Pairs by county, because a county's premiums also move if it gets another rating area. */
function pairRates(before: PlanCard, after: PlanCard): Pair[] {
  return after.rates.flatMap((rates) => {
    const findFormer = (county: string) =>
      narrow(
        before.rates.filter(
          (each) => each.ratingArea === rates.ratingArea || listCounties(each).includes(county),
        ),
        (each) => listCounties(each).includes(county),
        (each) => each.ratingArea === rates.ratingArea,
        (each) => String(each.zipCodes?.[county]) === String(rates.zipCodes?.[county]),
        (each) => holdsAtStartOf(each, rates),
        (each) => each.validFrom === rates.validFrom,
      )[0];
    return [...groupBy(listCounties(rates), findFormer)].flatMap(([former, counties]) =>
      former === undefined ? [] : { former, rates, counties },
    );
  });
}

function price(rates: Rates | undefined, household: Household): number | undefined {
  const premium = rates && priceHousehold(rates, household);
  return typeof premium === 'number' ? premium : undefined;
}

type PremiumMove = Move & { readonly household: Household };

function listMoves({ former, rates, counties }: Pair): PremiumMove[] {
  const moves: PremiumMove[] = [];
  for (const household of former.byTier || rates?.byTier ? [...singles, ...families] : singles) {
    const [from, to] = [price(former, household), price(rates, household)];
    if (from !== undefined && from !== to) moves.push({ from, to, counties, household });
  }
  return moves;
}

/**
 * Whether a premium changes by about the same factor as that of the most similar household in `listed`, and so counts
 * as confirmed. The landscape file (the government's list of prices) has only eight ages, and no tobacco rates. But a
 * state fixes the ratios between the premiums of all ages (45 CFR 147.102(e)).
 */
function isInStep({ former, rates }: Pair, move: PremiumMove, listed: readonly Household[]): boolean {
  const distance = (other: Household, by: 'oldestAge' | 'size') => Math.abs(other[by] - move.household[by]);
  const [nearest] = listed.toSorted(
    (a, b) =>
      distance(a, 'oldestAge') - distance(b, 'oldestAge') || distance(a, 'size') - distance(b, 'size'),
  );
  if (nearest === undefined) return false;
  const [from, to] = [price(former, nearest), price(rates, nearest)];
  return from !== undefined && to !== undefined && !isFar({ from: (move.from * to) / from, to: move.to });
}

/** Returns all premium changes where the plan is still sold, and separately the unconfirmed ones of more than 20%. */
export function measurePremiums(before: PlanCard, after: PlanCard, evidence: Evidence) {
  const [all, unconfirmed]: [Move[], Move[]] = [[], []];
  for (const pair of pairRates(before, after)) {
    const moves = listMoves(pair);
    const far = moves.filter(isFar);
    const listed =
      far.length > 0 && pair.rates ? evidence.listHouseholds(after, pair.counties, pair.rates) : [];
    all.push(...moves);
    unconfirmed.push(...far.filter((move) => !isInStep(pair, move, listed)));
  }
  return { all, unconfirmed };
}

/**
 * Returns one lost premium for each place and period in which the plan is no longer sold. Skips the counties for which
 * the landscape file confirms that the plan has left.
 */
export function listDepartures(before: PlanCard, after: PlanCard, evidence: Evidence): Move[] {
  return before.rates.flatMap((former) => {
    const stays = (county: string) =>
      listRatesIn(after.rates, county).some((each) => holdsAtStartOf(each, former));
    const counties = listCounties(former).filter(
      (county) => !stays(county) && !evidence.omits(after, county),
    );
    return counties.length === 0 ? [] : listMoves({ former, rates: undefined, counties }).slice(0, 1);
  });
}
