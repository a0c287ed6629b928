/** Helpers for reading the clauses of a request before they are compiled. */

import { member, type Schemas } from './compilation.ts';
import { type Clause, findTraits, readClause } from './kinds.ts';

/** A clause, and its JSON pointer. */
export interface Part {
  readonly clause: Clause;
  readonly at: string;
}

export const occurrences = ['must', 'filter', 'should', 'must_not'] as const;

/**
 * Lists the clauses in one member of a `bool`, which may be a list or a single clause.
 *
 * @param at the pointer of the `bool`
 */
export function listOccurring(
  bool: Schemas['BoolClause'],
  occurrence: (typeof occurrences)[number],
  at: string,
): Part[] {
  const given = bool[occurrence] ?? [];
  const place = member(at, occurrence);
  if (Array.isArray(given)) return given.map((clause, index) => ({ clause, at: member(place, index) }));
  // `Array.isArray` does not narrow a list that is read-only.
  return [{ clause: given as Clause, at: place }];
}

/** Divides the clauses of a `bool` by what they ask of a hit. At least `minChoices` of the `choices` must match. */
export function splitBool(bool: Schemas['BoolClause'], at: string) {
  const required = [...listOccurring(bool, 'must', at), ...listOccurring(bool, 'filter', at)];
  const choices = listOccurring(bool, 'should', at);
  const { minimum_should_match: given = 0 } = bool;
  // Elasticsearch ignores the minimum of a `bool` that has no clauses, or only `must_not`.
  const minChoices = required.length > 0 ? given : choices.length > 0 ? Math.max(given, 1) : 0;
  return { required, choices, minChoices, excluded: listOccurring(bool, 'must_not', at) };
}

/** Lists the values that a `term`, a `terms`, or a `match` without fuzziness asks for; none for any other clause. */
export function listValues(clause: Clause): unknown[] {
  if (!findTraits(clause)?.hasValues) return [];
  const [given = []] = Object.values(readClause(clause).options);
  if (typeof given !== 'object' || Array.isArray(given)) return [given].flat();
  // The contract's schema guarantees that this is an object with options.
  const { value, query, fuzziness, case_insensitive } = given as Readonly<Record<string, unknown>>;
  return fuzziness === undefined && case_insensitive !== true ? [value ?? query] : [];
}
