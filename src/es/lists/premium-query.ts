import type { Query } from '../client.ts';
import { type FamilyKind, families, toCents } from '../premium-fields.ts';
import { anyOf, inRangeOrAbsent } from './clauses.ts';

/** Who asks for prices, and where. */
export interface Household {
  readonly county: string;
  readonly zipCode: string | undefined;
  /** Of everybody, and whether the person uses tobacco. */
  readonly people: readonly { readonly age: number; readonly usesTobacco: boolean }[];
  /** Without a day, the first prices of a plan count. */
  readonly day: string | undefined;
  /** The most that one person wants to pay a month, in dollars: Elasticsearch compares no sums. */
  readonly maxPremium: number | undefined;
}

/** What a household pays: a month, or a year with little or much care. */
export type Cost = 'premium' | 'yearWithoutCare' | 'yearWithDiabetes' | 'yearAtMost';

const maxChildren = 3;
const adultAge = 21;

/** Of children, only the oldest three pay (45 CFR 147.102(c)). */
function findPayers({ people }: Household): Household['people'] {
  const children = people.filter(({ age }) => age < adultAge).toSorted((a, b) => b.age - a.age);
  return [...people.filter(({ age }) => age >= adultAge), ...children.slice(0, maxChildren)];
}

/** Returns which price of a whole family applies; undefined if none does. */
function findFamily({ people }: Household): FamilyKind | undefined {
  const adults = people.filter(({ age }) => age >= adultAge).length;
  const children = Math.min(people.length - adults, maxChildren);
  if (people.length === 1) return 'adult';
  return adults === 1 || adults === 2 ? families[(adults - 1) * (maxChildren + 1) + children] : undefined;
}

const toField = (prefix: string, age: number): string =>
  `premiums.${prefix}${age < 15 ? 0 : Math.min(age, 64)}`;
const exists = (field: string): Query => ({ exists: { field } });

/** Prices that apply under a condition: a premium has one of them for each person, or one for the whole family. */
function listPrices(household: Household): readonly { readonly field: string; readonly filter: Query }[] {
  const family = findFamily(household);
  const personal = findPayers(household).flatMap(({ age, usesTobacco }) => {
    const [usual, tobacco] = [toField('age', age), toField('tobacco', age)];
    if (!usesTobacco) return [{ field: usual, filter: exists(usual) }];
    const hasOnlyUsual = { bool: { filter: [exists(usual)], must_not: [exists(tobacco)] } };
    return [
      { field: tobacco, filter: exists(tobacco) },
      { field: usual, filter: hasOnlyUsual },
    ];
  });
  if (family === undefined) return personal;
  return [...personal, { field: `premiums.${family}`, filter: exists(`premiums.${family}`) }];
}

/** Finds the premiums that a household would pay. */
function findPremiums(household: Household): Query {
  const { county, zipCode = '', day } = household;
  const parts = Array.from(zipCode, (_, index) => `${county}/${zipCode.slice(0, index + 1)}`);
  const family = findFamily(household);
  const hasPrices = findPayers(household).map(({ age }) => exists(toField('age', age)));
  const isValid =
    day === undefined
      ? [{ term: { 'premiums.isFirst': true } }]
      : [
          inRangeOrAbsent('premiums.validFrom', { lte: day }),
          inRangeOrAbsent('premiums.validTo', { gte: day }),
        ];
  const prices: Query[] = [
    { bool: { filter: hasPrices } },
    ...(family === undefined ? [] : [exists(`premiums.${family}`)]),
  ];
  return {
    bool: {
      filter: [{ terms: { 'premiums.places': [county, ...parts] } }, ...isValid, anyOf(prices)],
    },
  };
}

const nested = (query: Query, more: object = {}): Query => ({
  // An index that is about to be rebuilt may lack the field.
  nested: { path: 'premiums', query, ignore_unmapped: true, ...more },
});

/** Matches plans that are sold in a part of a county, or at other prices there. */
export const soldInPartOf = (county: string): Query =>
  nested({ prefix: { 'premiums.places': `${county}/` } });

/** Selects plans that a household can buy; each hit then has its premium. If several apply, the highest counts. */
export function sellablePlans(household: Household): readonly Query[] {
  const { people, maxPremium } = household;
  if (people.length === 0) return [nested(findPremiums(household))];
  const costs = ['diabetes', 'limit', 'familyLimit'].map((name) => `premiums.${name}`);
  const inner = { name: 'premium', size: 1, _source: false, docvalue_fields: costs };
  const all = nested(toCost(household, 'premium'), { inner_hits: inner });
  if (maxPremium === undefined) return [all];
  // The score falls to 0 just above the maximum.
  const scale = (toCents(maxPremium) + 0.5) / 2;
  const functions = listPrices(household).map(({ field, filter }) => ({
    filter,
    linear: { [field]: { origin: 0, scale, decay: 0.5 } },
  }));
  const cheap: Query = {
    function_score: {
      query: findPremiums(household),
      functions,
      score_mode: 'sum',
      boost_mode: 'replace',
      min_score: 1e-30,
    },
  };
  const expensive = { bool: { filter: [findPremiums(household)], must_not: [cheap] } };
  return [all, { bool: { must_not: [nested(expensive)] } }];
}

/** Beyond all amounts: plans without a yearly limit come last. */
const beyondAll = 1e12;

/** Gives each premium of a household the cost in cents as its score. */
function toCost(household: Household, cost: Cost): Query {
  const factor = cost === 'premium' ? 1 : 12;
  const limit = household.people.length > 1 ? 'familyLimit' : 'limit';
  const further = { yearWithDiabetes: 'premiums.diabetes', yearAtMost: `premiums.${limit}` };
  const field = further[cost as keyof typeof further];
  const functions = [
    ...listPrices(household).map(({ field, filter }) => ({ filter, field_value_factor: { field, factor } })),
    ...(field === undefined ? [] : [{ field_value_factor: { field, missing: beyondAll } }]),
  ];
  const query = findPremiums(household);
  return { function_score: { query, functions, score_mode: 'sum', boost_mode: 'replace' } };
}

/** Gives each plan its cost in cents as the score to sort by. */
export const costOrder = (household: Household, cost: Cost): Query =>
  nested(toCost(household, cost), { score_mode: 'max' });

interface PremiumHit {
  readonly _score?: number | null;
  readonly fields?: Readonly<Record<string, readonly number[]>>;
}

/** Returns what a household pays for a plan, in dollars, from the hit that `sellablePlans` has requested. */
export function readCosts({ people }: Household, inner: unknown): { readonly [Name in Cost]?: number } {
  const { premium } = (inner ?? {}) as { premium?: { hits: { hits: readonly PremiumHit[] } } };
  const [{ _score: month, fields = {} } = {}] = premium?.hits.hits ?? [];
  if (typeof month !== 'number') return {};
  const year = (name: string) => {
    const [more] = fields[`premiums.${name}`] ?? [];
    return more === undefined ? undefined : (12 * month + more) / 100;
  };
  const [withDiabetes, atMost] = [year('diabetes'), year(people.length > 1 ? 'familyLimit' : 'limit')];
  return {
    premium: month / 100,
    yearWithoutCare: (12 * month) / 100,
    ...(withDiabetes !== undefined && { yearWithDiabetes: withDiabetes }),
    ...(atMost !== undefined && { yearAtMost: atMost }),
  };
}
