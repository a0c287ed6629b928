/** An individual coverage HRA for a census: the answer of `POST /v1/group-quotes` for the kind `ichra`. */

import { fromCents, toCents } from '../../../src/plan/money.ts';
import type { Person } from '../../../src/plan/rating/household.ts';
import type { Market } from '../../../src/plan/rating/market.ts';
import type {
  GroupEmployee,
  GroupQuote,
  GroupQuoteRequest,
  Note,
  PlanSource,
} from '../../../src/plan/types.ts';
import { noteFictional, withoutMixing } from '../quote/fictional.ts';
import type { QuotedCounty } from '../quote/place-notes.ts';
import { describeNoPlans, mergeSources, nameCounties, noteDifferences } from '../rating/source.ts';
import { findLowestSilver, type NoBenchmark } from '../subsidy/benchmark.ts';
import { law } from '../subsidy/law.ts';
import { checkIchra, findMedicareStatus } from './ichra.ts';

type Result = GroupQuote['employees'][number];

/** A county in which an employee may live. */
export interface Home extends QuotedCounty {
  readonly market: Market;
}

const disclaimer =
  "This is an estimate, not tax or legal advice. The Marketplace decides whether an offer is affordable for an employee's tax credit.";

const causes: Readonly<Partial<Record<NoBenchmark['reason'], string>>> = {
  'undeclared-market':
    'the stored plans are not declared to be the whole market. Import the CMS Public Use Files',
  'missing-plan': 'a silver plan of this market is missing or has no rates',
  'no-silver-plan': 'no silver plan is sold here',
  'needs-zip-code': 'it differs within this county. Add the ZIP code',
};

/**
 * Tests the offer to one employee. Where the ZIP code is in several counties, that is possible only if all have the same
 * lowest premium, as those of one rating area mostly do.
 */
export function testEmployee(
  request: GroupQuoteRequest,
  row: GroupEmployee,
  employee: Person,
  [home, ...others]: readonly [Home, ...Home[]],
): Result {
  const findIn = ({ market }: Home) => {
    const place = { county: market.county, zipCode: row.zipCode, day: request.effectiveDate };
    return findLowestSilver(withoutMixing(market), place, employee);
  };
  const lowest = findIn(home);
  const toPremium = (found: typeof lowest) => ('reason' in found ? undefined : found.premium);
  const names = [home, ...others].map(({ name }) => name).join(' or ');
  if (others.some((other) => toPremium(findIn(other)) !== toPremium(lowest))) {
    const text = `This address can be in ${names}, where premiums differ. Add the county.`;
    return { error: { code: 'needs-county', text } };
  }
  const place = { county: others.length === 0 ? home.market.county : undefined, countyName: names };
  if ('reason' in lowest) {
    const cause =
      home.market.cards.length === 0
        ? `no ${home.market.planYear} plans are stored for ${names}`
        : (causes[lowest.reason] ?? 'a silver plan has no known rate for this age and date');
    return {
      ...place,
      error: { code: lowest.reason, text: `The lowest silver premium is unknown: ${cause}.` },
    };
  }
  const { objectId, planName, issuer } = lowest.plan;
  return {
    ...place,
    lowestSilver: fromCents(lowest.premium),
    plan: { objectId, planName, issuer },
    ...checkOffer(home.market.planYear, lowest.premium, row.income, row.allowance ?? request.allowance),
  };
}

function checkOffer(
  planYear: number,
  lowestSilver: number,
  income: number | undefined,
  allowance: number | undefined,
): Result {
  const fail = (code: string, cause: string) => ({
    error: { code, text: `Affordability cannot be tested without ${cause}.` },
  });
  const yearLaw = law[planYear];
  if (yearLaw === undefined) return fail('unknown-year', `the affordability percentage for ${planYear}`);
  if (income === undefined) return fail('no-income', 'an income');
  if (allowance === undefined) return fail('no-allowance', 'an allowance');
  const found = checkIchra(yearLaw, { income: toCents(income), allowance: toCents(allowance), lowestSilver });
  return {
    allowance,
    employeeCost: fromCents(found.employeeShare),
    affordableCost: fromCents(found.limit),
    isAffordable: found.isAffordable,
    minimumAllowance: fromCents(found.minimumAllowance),
  };
}

/** Returns what the answer must say about a county that was used. */
export function noteHome({ market, isAssumed, otherCounties }: Home): Note[] {
  const notes: Note[] = [...noteFictional(withoutMixing(market))];
  if (isAssumed) {
    const text =
      'Each ZIP code without a county is taken to be in its main county. In another, premiums may differ.';
    notes.push({ code: 'main-county', text });
  }
  if (otherCounties !== undefined) {
    const text =
      "Some employees' ZIP codes are not listed in their counties. The counties were used; check that they are right.";
    notes.push({ code: 'other-county', text });
  }
  return notes;
}

/** Returns what the answer must say about an employee of this age. */
export function noteAge(age: number): Note[] {
  if (findMedicareStatus(age) !== 'eligible') return [];
  const text =
    'Employees of 65 or older are tested like everyone else, but most are eligible for Medicare, and then get no premium tax credit whatever the allowance. To use the allowance for Medicare premiums, they need Parts A and B, or Part C.';
  return [{ code: 'medicare', text }];
}

/** @param sources by the name of each county that was used; undefined for one without plans */
export function toIchraQuote(
  planYear: number,
  employees: readonly Result[],
  notes: readonly Note[],
  sources: ReadonlyMap<string, PlanSource | undefined>,
): GroupQuote {
  const tested = employees.filter(({ error }) => error === undefined);
  const failedTotal = employees.length - tested.length;
  const percent = law[planYear] && law[planYear].affordability / 100;
  const assumptions = [...notes, ...noteDifferences(sources)];
  const add = (code: string, text: string) => assumptions.push({ code, text });
  const empty = [...sources].flatMap(([name, source]) => (source === undefined ? name : []));
  if (empty.length > 0) add('no-plans', describeNoPlans(nameCounties(empty), planYear));
  if (failedTotal > 0)
    add('failed-rows', `${failedTotal} of ${employees.length} employees could not be tested.`);
  if (percent !== undefined) {
    add(
      'affordability',
      `An offer is affordable if the lowest-cost silver plan for the employee alone, without tobacco and less the allowance, costs at most ${percent}% of income (26 CFR 1.36B-2(c)(5)). An employee with an affordable offer gets no premium tax credit.`,
    );
  }
  return {
    kind: 'ichra',
    planYear,
    source: mergeSources([...sources.values()]),
    employees,
    failedTotal,
    affordableTotal: tested.filter(({ isAffordable }) => isAffordable).length,
    minimumAllowance:
      tested.length === 0 ? undefined : Math.max(...tested.map((each) => each.minimumAllowance ?? 0)),
    assumptions,
    disclaimer,
  };
}
