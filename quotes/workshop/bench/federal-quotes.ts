/** Asks for quotes, and checks them against the files of `federal-files.ts`. */
import { type Api, call } from '../../../local/api.ts';
import { toObjectId } from '../../../src/plan/id.ts';
import type { Quote } from '../../../src/plan/types.ts';
import { federal, type StandardPlan } from '../../../workshop/bench/federal-market.ts';
import type { RequestKind } from '../../../workshop/bench/harness/load.ts';
import { toEhbShare, toRate } from './federal-files.ts';

const maxRefusals = 60;
const age = 40;
/** At this income, a shopper gets a tax credit, and variant 01 of every plan. */
export const shopper = { planYear: federal.planYear, income: 45_000, people: [{ age }], limit: 200 };

/** All three enroll, so the benchmark premium includes the child's dental care. */
export const family = {
  planYear: federal.planYear,
  income: 75_000,
  people: [{ age: 40 }, { age: 38 }, { age: 10 }],
};

/** The family's maximum makes this the most work per plan of all usual quotes. */
export const fourByExpectedCost = {
  ...family,
  income: 90_000,
  people: [...family.people, { age: 7 }],
  sort: 'expectedYearlyCost',
};

const toHeaders = (token: string) => ({
  authorization: `Bearer ${token}`,
  'content-type': 'application/json',
});

export function toQuoteKind(token: string, household: object, choices: readonly string[]): RequestKind {
  const body = JSON.stringify({ ...household, county: '@CHOICE@' });
  return {
    method: 'POST',
    path: '/v1/quotes',
    headers: toHeaders(token),
    body,
    choices: [...choices],
    status: 200,
  };
}

/** Returns the path of the manual's list by premium. */
export const toListPath = (county: string) =>
  `/v1/plans?planYear=${federal.planYear}&county=${county}&age=${age}` +
  '&metalLevel=Silver&market=Individual&variant=standard&sort=premium';

export const toListKind = (token: string, choices: readonly string[]): RequestKind => ({
  method: 'GET',
  path: toListPath('@CHOICE@'),
  headers: toHeaders(token),
  choices,
  status: 200,
});

/** A county, and what the files say that the shopper can buy there. */
export interface CountyMarket {
  readonly county: string;
  /** Monthly premiums by `objectId`. */
  readonly premiums: Readonly<Record<string, number>>;
  readonly benchmark: number;
}

/** Returns the counties of each rating area, which all have the same plans and premiums. */
export function listAreas(plans: readonly StandardPlan[]): CountyMarket[][] {
  const offered = plans.filter(({ isDental, metalLevel }) => !isDental && metalLevel !== 'Catastrophic');
  return [...Map.groupBy(offered, ({ insurer }) => insurer.state)].flatMap(([state, inState]) =>
    state.areas.flatMap((counties, index) => {
      const area = index + 1;
      const sold = inState.filter(({ insurer }) => insurer.areas.includes(area));
      if (sold.length === 0) return [];
      const toPremium = (plan: StandardPlan) => Number(toRate(plan, area, age));
      const premiums = Object.fromEntries(
        sold.map((plan) => [toObjectId('example.com', `${plan.id}-01`, federal.planYear), toPremium(plan)]),
      );
      const [, benchmark = 0] = sold
        .filter(({ metalLevel }) => metalLevel === 'Silver')
        .map((plan) => toPremium(plan) * toEhbShare(plan))
        .sort((a, b) => a - b);
      return [counties.map((county) => ({ county, premiums, benchmark }))];
    }),
  );
}

/**
 * Asks for a quote, and returns how often the API said to retry. Throws unless the quote has exactly the county's plans,
 * premiums and benchmark.
 */
export async function untilRight(api: Api, market: CountyMarket): Promise<number> {
  const body = { ...shopper, county: market.county };
  for (let refusals = 0; ; refusals++) {
    const { status, text } = await call(api, 'POST', '/v1/quotes', { body });
    if (status === 200 && isRight(JSON.parse(text), market)) return refusals;
    if (status !== 503 || refusals === maxRefusals)
      throw new Error(`The quote for county ${market.county} differs from the files: ${status} ${text}`);
    await Bun.sleep(1_000);
  }
}

export function isRight({ items, subsidy }: Quote, { premiums, benchmark }: CountyMarket): boolean {
  const quoted = Object.fromEntries(items.map(({ objectId, premium }) => [objectId, premium]));
  // The API rounds to cents.
  return Bun.deepEquals(quoted, premiums) && Math.abs((subsidy?.benchmark ?? 0) - benchmark) < 0.01;
}
