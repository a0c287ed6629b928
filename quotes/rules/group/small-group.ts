/**
 * Small-group plans for a census. Each family is rated by itself, at the employer's address (45 CFR 147.102(a)(1)(ii),
 * (c)(1)). The generators yield after each family, so that the caller can let others run.
 */

import { fromCents } from '../../../src/plan/money.ts';
import type { Market } from '../../../src/plan/rating/market.ts';
import { byPlanId, type PlanCard } from '../../../src/plan/rating/rate-card.ts';
import type {
  GroupQuote,
  GroupQuoteItem,
  GroupQuoteRequest,
  Note,
  QuotePerson,
} from '../../../src/plan/types.ts';
import { findHouseholdLimit } from '../care/care-cost.ts';
import { noteFictional, withoutMixing } from '../quote/fictional.ts';
import { findOffers, type LeftOut, type Offer } from '../quote/offers.ts';
import { noteCounty, noteMarket, noteSmallGroupPlans, type QuotedCounty } from '../quote/place-notes.ts';
import { listServiceTerms } from '../quote/quote-item.ts';
import { filterOffers, toConditions } from '../quote/quote-list.ts';
import { findSource, toUnchecked } from '../rating/source.ts';
import { findEmployerShare } from './employer-share.ts';
import { type Family, toFamily } from './group-faults.ts';

const defaultLimit = 20;
const maxLeftOut = 100;
/** Employees times plans. Bounds the size of the answer. */
const maxShares = 25_000;
/** A few states allow 100 (45 CFR 144.103). */
const usualMaxEmployees = 50;

const disclaimer =
  'This is an estimate, not an offer of coverage. The insurer sets the final premium from the people who enroll, and may require a minimum participation and employer contribution.';

/** A row of the request that can be priced. */
interface Enrolled extends Family {
  readonly index: number;
}

/** A plan's sums over the families so far, in cents. */
interface Sum {
  readonly offer: Offer;
  premium: number;
  employerCost: number;
  families: number;
}

/** @param request one in which `findGroupFaults` finds nothing */
export function* quoteSmallGroup(
  request: GroupQuoteRequest,
  stored: Market,
  county: QuotedCounty,
): Generator<void, GroupQuote> {
  const market = withoutMixing(stored);
  const { filter = {}, offset = 0, limit = defaultLimit, include = [] } = request;
  const employees: { error?: Note }[] = [];
  const families: Enrolled[] = [];
  for (const [index, row] of request.employees.entries()) {
    const family = toFamily(row);
    employees.push('code' in family ? { error: family } : {});
    if (!('code' in family)) families.push({ ...family, index });
    yield;
  }

  const { sums, leftOut } = yield* addUp(request, market, families);
  const offers = [...sums.values()].map(({ offer, premium }) => ({ ...offer, premium }));
  const matching = filterOffers(offers, toConditions(filter, 1)).toSorted(
    (a, b) => a.premium - b.premium || byPlanId(a, b),
  );
  const page = matching.slice(offset, offset + limit);
  const wanted = include.includes('shares') ? page : [];
  const detailed = wanted.slice(0, Math.floor(maxShares / families.length)).map(({ plan }) => plan);
  const shares = yield* listShares(request, market, families, detailed);
  const failedTotal = employees.length - families.length;
  const missing = noteSmallGroupPlans(market, county);
  return {
    kind: 'small-group',
    planYear: market.planYear,
    source: missing.length === 0 ? toUnchecked(findSource(market)) : undefined,
    county: market.county,
    countyName: county.name,
    employees,
    failedTotal,
    items: page.map(({ plan, premium }) => ({
      ...describePlan(plan),
      ...split(premium, sums.get(plan)?.employerCost ?? 0),
      services: listServiceTerms(plan, request.services),
      shares: shares.get(plan),
    })),
    total: matching.length,
    leftOut: [...leftOut]
      .sort(([a], [b]) => (a.objectId < b.objectId ? -1 : 1))
      .slice(0, maxLeftOut)
      .map(([{ objectId, planName, issuer }, reason]) => ({ objectId, planName, issuer, reason })),
    leftOutTotal: leftOut.size,
    assumptions: [
      ...noteFictional(market),
      ...(market.cards.length === 0 ? noteMarket(market, county) : []),
      ...missing,
      ...listAssumptions(request, county, failedTotal, detailed.length < wanted.length),
    ],
    disclaimer,
  };
}

/** Returns a function that prices a family in every plan, as its own quote would. */
function createPricer(request: GroupQuoteRequest, market: Market) {
  const { exchange = 'any', contribution = {}, zipCode, effectiveDate } = request;
  const place = { county: market.county, zipCode, day: effectiveDate };
  const offer = (people: readonly QuotePerson[]) =>
    findOffers({ market: 'small-group', exchange, people: [...people] }, market, place, {
      programs: [],
      enrollees: people,
      silverVariant: '01',
      credit: undefined,
    });
  const employeeOnly = new Map<string, ReadonlyMap<PlanCard, number>>();
  return ({ employee, people }: Family) => {
    const key = `${employee.age} ${employee.usesTobacco === true}`;
    const own =
      employeeOnly.get(key) ?? new Map(offer([employee]).offers.map(({ plan, premium }) => [plan, premium]));
    employeeOnly.set(key, own);
    const { offers, leftOut } = offer(people);
    const priced = offers.flatMap((each) => {
      const premium = own.get(each.plan);
      if (premium === undefined) return [];
      return { offer: each, employerCost: findEmployerShare(contribution, each.premium, premium) };
    });
    return { priced, leftOut };
  };
}

/** A plan has a sum only if every family has a premium in it. */
function* addUp(request: GroupQuoteRequest, market: Market, families: readonly Family[]) {
  const price = createPricer(request, market);
  const sums = new Map<PlanCard, Sum>();
  const leftOut = new Map<PlanCard, LeftOut['reason'] | 'not-for-everyone'>();
  for (const family of families) {
    const found = price(family);
    for (const { offer, employerCost } of found.priced) {
      const sum = sums.get(offer.plan) ?? { offer, premium: 0, employerCost: 0, families: 0 };
      sum.premium += offer.premium;
      sum.employerCost += employerCost;
      sum.families += 1;
      sums.set(offer.plan, sum);
    }
    for (const { plan, reason } of found.leftOut) leftOut.set(plan, reason);
    yield;
  }
  for (const [plan, sum] of sums) {
    if (sum.families === families.length) continue;
    sums.delete(plan);
    if (!leftOut.has(plan)) leftOut.set(plan, 'not-for-everyone');
  }
  return { sums, leftOut };
}

/** Prices the families again, because keeping the shares of all plans would take too much memory. */
function* listShares(
  request: GroupQuoteRequest,
  market: Market,
  families: readonly Enrolled[],
  plans: readonly PlanCard[],
) {
  const shares = new Map(plans.map((plan) => [plan, [] as NonNullable<GroupQuoteItem['shares']>[number][]]));
  const price = createPricer(request, {
    ...market,
    cards: market.cards.filter(({ plan }) => shares.has(plan)),
  });
  for (const family of families) {
    for (const { offer, employerCost } of price(family).priced)
      shares.get(offer.plan)?.push({ employee: family.index, ...split(offer.premium, employerCost) });
    yield;
  }
  return shares;
}

const split = (premium: number, employerCost: number) => ({
  premium: fromCents(premium),
  employerCost: fromCents(employerCost),
  employeeCost: fromCents(premium - employerCost),
});

function describePlan(plan: PlanCard) {
  const { objectId, planName, issuer, metalLevel, planType, isHsaEligible, documents } = plan;
  return {
    objectId,
    planName,
    issuer,
    metalLevel,
    planType,
    deductible: findHouseholdLimit(plan, 1, 'deductible'),
    familyDeductible: findHouseholdLimit(plan, 2, 'deductible'),
    drugDeductible: findHouseholdLimit(plan, 1, 'drugDeductible'),
    outOfPocketLimit: findHouseholdLimit(plan, 1, 'outOfPocketLimit'),
    familyOutOfPocketLimit: findHouseholdLimit(plan, 2, 'outOfPocketLimit'),
    isHsaEligible,
    documents,
  };
}

function listAssumptions(
  { effectiveDate, contribution, employees }: GroupQuoteRequest,
  county: QuotedCounty,
  failedTotal: number,
  lacksShares: boolean,
): Note[] {
  const notes: Note[] = [];
  const add = (code: string, text: string) => notes.push({ code, text });
  if (failedTotal > 0)
    add(
      'failed-rows',
      `Premiums leave out ${failedTotal} of ${employees.length} employees, whose rows have errors.`,
    );
  add(
    'rating',
    `Each family is rated by itself, in ${county.name}, at the rates for coverage that starts on ${effectiveDate}.`,
  );
  notes.push(...noteCounty(county));
  if (contribution === undefined) add('no-contribution', 'No employer contribution is applied.');
  if (employees.length > usualMaxEmployees)
    add('group-size', 'Small-group plans are for employers with up to 50 employees, or 100 in a few states.');
  if (lacksShares) {
    add(
      'some-shares',
      "For a census of this size, each employee's share is listed only for the first plans. Filter the plans to see others.",
    );
  }
  return notes;
}
