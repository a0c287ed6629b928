type AgePrices = Readonly<Record<string, number>>;

/** What a plan costs a month in a rating area, as the contract has it. */
interface Premium {
  readonly ratingArea: number;
  readonly counties?: readonly string[];
  readonly zipCodes?: Readonly<Record<string, readonly string[]>>;
  readonly validFrom?: string;
  readonly validTo?: string;
  readonly prices?: AgePrices;
  readonly tobaccoPrices?: AgePrices;
  readonly lastAge?: number;
  readonly familyPrices?: { readonly [Kind in FamilyKind]?: number };
}

/** The parts of a plan that say what it costs. */
export interface PricedPlan {
  readonly premiums?: readonly Premium[];
  readonly diabetesCost?: number;
  readonly planCostShares: { readonly outOfPocketLimit?: number; readonly familyOutOfPocketLimit?: number };
}

/** The ages from which prices may differ: people up to 14 pay the same, and so do those from 64 on. */
const ages = [0, ...Array.from({ length: 50 }, (_, index) => index + 15)];
const oldestAge = 99;
export const families = [
  'adult',
  'adultAndOneChild',
  'adultAndTwoChildren',
  'adultAndThreeOrMoreChildren',
  'couple',
  'coupleAndOneChild',
  'coupleAndTwoChildren',
  'coupleAndThreeOrMoreChildren',
] as const;
export type FamilyKind = (typeof families)[number];

/** In cents. Searches only read the prices of the few premiums in one place, so they need no index. */
const amount = { type: 'integer', index: false } as const;

/** The mapping of the field `premiums`: each is a document within that of its plan. */
export const premiumMapping = {
  type: 'nested',
  properties: {
    /** A county, or `COUNTY/ZIP` with a whole ZIP code or its beginning. */
    places: { type: 'keyword' },
    validFrom: { type: 'date' },
    validTo: { type: 'date' },
    /** Whether no earlier prices hold in this rating area. */
    isFirst: { type: 'boolean' },
    ...Object.fromEntries(
      ages.flatMap((age) => [`age${age}`, `tobacco${age}`]).map((name) => [name, amount]),
    ),
    ...Object.fromEntries(families.map((name) => [name, amount])),
    /** What a member may pay besides, copied from the plan. */
    diabetes: amount,
    limit: amount,
    familyLimit: amount,
  },
} as const;

export type PremiumFields = Readonly<Record<string, string | number | boolean | readonly string[]>>;

const maxCents = 1e9;
export const toCents = (dollars: number): number => Math.min(Math.round(dollars * 100), maxCents);

/** Returns the premiums of a plan as they are indexed. */
export function toPremiumFields(plan: PricedPlan) {
  const { premiums = [], diabetesCost, planCostShares } = plan;
  const { outOfPocketLimit, familyOutOfPocketLimit } = planCostShares;
  const costs = Object.entries({
    diabetes: diabetesCost,
    limit: outOfPocketLimit,
    familyLimit: familyOutOfPocketLimit,
  }).flatMap(([name, dollars]) => (dollars === undefined ? [] : [[name, toCents(dollars)] as const]));
  const starts = new Map<number, string>();
  for (const { ratingArea, validFrom = '' } of premiums) {
    const start = starts.get(ratingArea);
    if (start === undefined || validFrom < start) starts.set(ratingArea, validFrom);
  }
  return premiums.map((premium): PremiumFields => {
    const { ratingArea, validFrom, validTo, counties = [], zipCodes = {}, familyPrices = {} } = premium;
    return {
      places: [
        ...counties,
        ...Object.entries(zipCodes).flatMap(([county, codes]) => codes.map((code) => `${county}/${code}`)),
      ],
      ...(validFrom !== undefined && { validFrom }),
      ...(validTo !== undefined && { validTo }),
      isFirst: (validFrom ?? '') === starts.get(ratingArea),
      ...spread('age', premium.prices, premium.lastAge),
      ...spread('tobacco', premium.tobaccoPrices, premium.lastAge),
      ...Object.fromEntries(Object.entries(familyPrices).map(([name, price]) => [name, toCents(price)])),
      ...Object.fromEntries(costs),
    };
  });
}

/** Returns the price of each age. */
function spread(
  prefix: string,
  prices: AgePrices = {},
  lastAge = oldestAge,
): Readonly<Record<string, number>> {
  let price: number | undefined;
  return Object.fromEntries(
    ages.flatMap((age) => {
      price = prices[age] ?? price;
      return price === undefined || age > lastAge ? [] : [[`${prefix}${age}`, toCents(price)]];
    }),
  );
}
