/** Reads the clauses that searches and lists compile, in each of their spellings. */
import type { FieldValue } from '../../plan/document/tree.ts';
import type { Query } from '../client.ts';

type Bool = NonNullable<Query['bool']>;

export type Bounds = Readonly<Partial<Record<'gt' | 'gte' | 'lt' | 'lte', FieldValue>>>;

/** A condition on one field. With neither values nor bounds, the field only has to exist. */
export interface Condition {
  readonly field: string;
  readonly values?: readonly FieldValue[];
  readonly bounds?: Bounds;
}

/** Returns the condition of a `term`, `terms`, `ids`, `range`, or `exists`; undefined for any other clause. */
export function readCondition({ term, terms, ids, range, exists }: Query): Condition | undefined {
  if (exists) return { field: exists.field };
  if (ids) return { field: '_id', values: [ids.values ?? []].flat() };
  const [field, given] = Object.entries(term ?? terms ?? range ?? {})[0] ?? [];
  if (field === undefined) return undefined;
  // The client's types also allow forms that Planbase never compiles, such as a lookup of terms.
  if (terms) return { field, values: given as FieldValue[] };
  if (range) {
    const { boost: _, ...bounds } = given as Bounds & { boost?: number };
    return { field, bounds };
  }
  const options = typeof given === 'object' ? given : { value: given };
  const { value, case_insensitive } = options as { value: FieldValue; case_insensitive?: boolean };
  return case_insensitive ? undefined : { field, values: [value] };
}

/** Returns the value that a clause requires of this field, if it allows exactly one. */
export function readOnlyValue(clause: Query, field: string): FieldValue | undefined {
  const condition = readCondition(clause);
  return condition?.field === field && condition.values?.length === 1 ? condition.values[0] : undefined;
}

export const toList = (clauses: Bool['must']): Query[] =>
  [clauses].flat().filter((clause) => clause !== undefined);

/** Splits a query into clauses that must all match. */
export function listRequired(query: Query): Query[] {
  const { bool, match_all } = query;
  if (match_all) return [];
  if (!bool || toList(bool.should).length > 0 || bool.minimum_should_match !== undefined) return [query];
  return [
    ...[...toList(bool.must), ...toList(bool.filter)].flatMap(listRequired),
    ...toList(bool.must_not).map((clause) => ({ bool: { must_not: [clause] } })),
  ];
}

/** Returns the organization to which a query restricts its hits, and so all that its search reads, if any. */
export const readOrg = (query: Query = {}): FieldValue | undefined =>
  listRequired(query).flatMap((clause) => readOnlyValue(clause, '_org') ?? [])[0];

/** Whether a join only asks if some child matches, without scoring or counting them. */
export function isPlainJoin(join: NonNullable<Query['has_child']>): boolean {
  const { score_mode = 'none', min_children, max_children } = join;
  return score_mode === 'none' && min_children === undefined && max_children === undefined;
}

/** Replaces each clause of a `bool`. Returns undefined if one has no replacement. */
export function mapBool(bool: Bool, replace: (clause: Query) => Query | undefined): Query | undefined {
  const mapped = { ...bool };
  for (const occurrence of ['must', 'filter', 'should', 'must_not'] as const) {
    if (bool[occurrence] === undefined) continue;
    const clauses = toList(bool[occurrence]).map(replace);
    if (clauses.includes(undefined)) return undefined;
    mapped[occurrence] = clauses;
  }
  return { bool: mapped };
}
