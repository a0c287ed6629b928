/**
 * The kinds of clauses and aggregations. A pass that decides by kind reads these tables, or has a `switch` that covers
 * every kind. So a kind that the contract gains fails to compile at each place that must know it.
 */
import { findFirstKey } from '../../lib/first-key.ts';
import type { components } from '../../routes/generated/types.ts';

type Schemas = components['schemas'];
export type Clause = Schemas['SearchQuery'];
export type GivenAggregation = Schemas['SearchAggregation'];

/** A clause or an aggregation as a union, whose `kind` narrows the type of its `options`. */
type ByKind<Given> = {
  [Kind in keyof Given]-?: { readonly kind: Kind; readonly options: NonNullable<Given[Kind]> };
}[keyof Given];

interface LeafTraits {
  /** Where the clause names its fields: as its only key, or in the option with this name. */
  readonly fieldsIn: 'key' | 'field' | 'fields' | undefined;
  /** Whether the clause asks for specific values, unless it has `fuzziness`. */
  readonly hasValues: boolean;
  /** Whether the clause's score is the number of matching words. */
  readonly countsWords: boolean;
}

/** The clauses without inner clauses. */
const leafKinds = {
  match: { fieldsIn: 'key', hasValues: true, countsWords: true },
  match_phrase: { fieldsIn: 'key', hasValues: false, countsWords: true },
  multi_match: { fieldsIn: 'fields', hasValues: false, countsWords: true },
  term: { fieldsIn: 'key', hasValues: true, countsWords: false },
  terms: { fieldsIn: 'key', hasValues: true, countsWords: false },
  range: { fieldsIn: 'key', hasValues: false, countsWords: false },
  prefix: { fieldsIn: 'key', hasValues: false, countsWords: false },
  wildcard: { fieldsIn: 'key', hasValues: false, countsWords: false },
  fuzzy: { fieldsIn: 'key', hasValues: false, countsWords: false },
  exists: { fieldsIn: 'field', hasValues: false, countsWords: false },
  ids: { fieldsIn: undefined, hasValues: false, countsWords: false },
  parent_id: { fieldsIn: undefined, hasValues: false, countsWords: false },
  match_all: { fieldsIn: undefined, hasValues: false, countsWords: false },
} as const satisfies Partial<Record<keyof Clause, LeafTraits>>;

export type LeafKind = keyof typeof leafKinds;

const traitsByKind = new Map<string, LeafTraits>(Object.entries(leafKinds));

/** Returns the traits of a leaf, either of a request or compiled; undefined for any other clause. */
export const findTraits = (clause: object): LeafTraits | undefined => traitsByKind.get(findFirstKey(clause));

export function readClause(clause: Clause): ByKind<Clause> {
  const kind = findFirstKey(clause);
  // The contract's schema guarantees that a clause has exactly one member.
  return { kind, options: Reflect.get(clause, kind) } as ByKind<Clause>;
}

type AggregationKind = Exclude<keyof GivenAggregation, 'aggs'>;

/**
 * What each aggregation yields. A `sample` is a metric that keeps up to 64 KB of values for each bucket that it is in.
 */
export const aggregationKinds = {
  terms: 'buckets',
  stats: 'metric',
  avg: 'metric',
  min: 'metric',
  max: 'metric',
  sum: 'metric',
  value_count: 'metric',
  cardinality: 'sample',
  percentiles: 'sample',
  range: 'buckets',
  histogram: 'buckets',
  date_histogram: 'buckets',
  filter: 'bucket',
  children: 'bucket',
  parent: 'bucket',
  nested: 'bucket',
  reverse_nested: 'bucket',
} as const satisfies Record<AggregationKind, 'metric' | 'sample' | 'bucket' | 'buckets'>;

/** The kinds of aggregations whose value in `aggregationKinds` is among `Result`. */
export type Yielding<Result> = {
  [Kind in AggregationKind]: (typeof aggregationKinds)[Kind] extends Result ? Kind : never;
}[AggregationKind];

/** Lists the kinds that an aggregation has. A valid one has exactly one. */
export const listKinds = (given: GivenAggregation) =>
  // `Object.keys` loses the type of the keys.
  (Object.keys(given) as AggregationKind[]).filter(
    (kind) => Object.hasOwn(aggregationKinds, kind) && given[kind] !== undefined,
  );

export function readAggregation(given: GivenAggregation): ByKind<Pick<GivenAggregation, AggregationKind>> {
  const [kind] = listKinds(given);
  // TypeScript cannot tell that the options belong to the kind.
  return { kind, options: kind && given[kind] } as ReturnType<typeof readAggregation>;
}
