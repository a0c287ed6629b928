/** Finds the clauses that ask for a value which no plan can have. The messages never repeat a value of the request. */

import { toKey } from '../../es/lists/labels.ts';
import { findRoute } from '../../es/paths.ts';
import type { Schema } from '../../es/plan-schema.ts';
import { readInstantBound, readNumber } from '../../es/text-values.ts';
import { listValues, type Part } from './clause-parts.ts';
import type { Schemas } from './compilation.ts';
import { toIso } from './days.ts';
import { listFields } from './fields.ts';
import type { Clause } from './kinds.ts';
import { isMatchInAnyCase } from './letter-case.ts';
import { resolvePath } from './resolve-path.ts';

type Bounds = Readonly<Partial<Record<'gt' | 'gte' | 'lt' | 'lte', number | string>>>;

/** Returns why a clause on one field cannot find what it asks for; undefined if it can. */
export function describeImpossibleValue(clause: Clause): string | undefined {
  const [name] = listFields(clause);
  if (name === undefined) return undefined;
  const { type, schemas, entry } = resolvePath(name);
  if (type === 'text' && entry === undefined) {
    const [wildcard] = Object.values(clause.wildcard ?? {});
    const [fuzzy] = Object.values(clause.fuzzy ?? {});
    if (wildcard !== undefined) return describeWildcard(wildcard);
    return fuzzy === undefined ? undefined : describeFuzzy(fuzzy);
  }
  const [bounds] = Object.values<Bounds>(clause.range ?? {});
  if (bounds !== undefined) return describeRange(name, bounds, schemas);
  const values = listValues(clause);
  // A search may spell a date differently than a plan must.
  if (type === 'date' || values.length === 0 || schemas.length === 0) return undefined;
  const inAnyCase = isMatchInAnyCase(clause);
  const isPossible = schemas.some((schema) => values.some((value) => allows(schema, value, inAnyCase)));
  return isPossible ? undefined : describeRule(name, schemas);
}

/**
 * Returns the first required clause of a `bool` that contradicts an earlier one on a single-valued field, such as
 * `state` = TX after `state` = CA.
 */
export function findContradiction(required: readonly Part[], start: string): Part | undefined {
  const valuesByField = new Map<string, unknown[]>();
  const fieldsInAnyCase = required.flatMap(({ clause }) =>
    isMatchInAnyCase(clause) ? listFields(clause) : [],
  );
  return required.find(({ clause }) => {
    const [name = ''] = listFields(clause);
    const values = listValues(clause).map((value) =>
      fieldsInAnyCase.includes(name) ? toKey(String(value)) : String(value),
    );
    if (values.length === 0 || !hasOneExactValue(name, start)) return false;
    const left = values.filter((value) => valuesByField.get(name)?.includes(value) ?? true);
    valuesByField.set(name, left);
    return left.length === 0;
  });
}

/**
 * Whether a field can match only one exact value. Analyzed texts and lists can match several, and dates and relations
 * have several spellings of the same value.
 */
function hasOneExactValue(name: string, start: string): boolean {
  const { type, isList, relation = start } = resolvePath(name);
  if (type === 'text' || type === 'date' || isList || name === 'relation') return false;
  return !findRoute(start, relation).down.some(({ list }) => list);
}

/** Unlike the text of a `match`, a pattern is compared as it is with each indexed word. */
function describeWildcard(given: Schemas['WildcardText']): string | undefined {
  const { value, case_insensitive } = typeof given === 'string' ? { value: given } : given;
  if (/[\s-]/.test(value))
    return 'is compared with single words, which have no spaces or hyphens; use match_phrase, or for a name, its .keyword';
  if (/[a-z][\u0300-\u036f]/i.test(value.normalize('NFD')))
    return 'is compared with words that are indexed without accents; leave out the accents';
  if (case_insensitive === true || value === value.toLowerCase()) return undefined;
  return 'is compared with words that are indexed in lowercase; write it in lowercase, or add case_insensitive';
}

/** A `fuzzy` value is compared with lowercase words, so each capital counts as one of at most two typos. */
function describeFuzzy(given: Schemas['FuzzyText']): string | undefined {
  const value = typeof given === 'string' ? given : given.value;
  const capitals = value.match(/\p{Lu}/gu)?.length ?? 0;
  if (capitals <= 2 && !/\s/.test(value)) return undefined;
  return 'is compared with single words in lowercase; use match with fuzziness';
}

function describeRange(name: string, bounds: Bounds, schemas: readonly Schema[]): string | undefined {
  const read = (bound: keyof Bounds) => {
    const value = bounds[bound];
    return value === undefined
      ? undefined
      : (readNumber(value) ?? readInstantBound(toIso(String(value)), bound));
  };
  const lower = read('gt') ?? read('gte') ?? -Infinity;
  const upper = read('lt') ?? read('lte') ?? Infinity;
  const excludesBound = (bounds.gt ?? bounds.lt) !== undefined;
  if (lower > upper || (lower === upper && excludesBound))
    return 'matches nothing, because no value lies between its bounds; put the smaller one in gte, and the larger in lte';
  const isShare = schemas.length > 0 && schemas.every(({ maximum }) => maximum === 1);
  if (isShare && [lower, upper].some((bound) => bound > 1 && bound < Infinity))
    return `has a bound above 1, but ${name} is a share from 0 to 1; write 0.3 for 30%`;
  const isOutside = ({ minimum = -Infinity, maximum = Infinity }: Schema) =>
    lower > maximum || upper < minimum || bounds.gt === maximum || bounds.lt === minimum;
  return schemas.length > 0 && schemas.every(isOutside) ? describeRule(name, schemas) : undefined;
}

function allows(schema: Schema, value: unknown, inAnyCase: boolean): boolean {
  const { minimum = -Infinity, maximum = Infinity, pattern } = schema;
  const listed = listAllowed(schema);
  if (listed.length > 0) return inAnyCase ? listed.some(isSpellingOf(String(value))) : listed.includes(value);
  if (typeof value === 'number') return value >= minimum && value <= maximum;
  return pattern === undefined || new RegExp(pattern, inAnyCase ? 'iu' : 'u').test(String(value));
}

const listAllowed = (schema: Schema) => schema.enum ?? (schema.const === undefined ? [] : [schema.const]);

const isSpellingOf = (text: string) => (value: unknown) => toKey(String(value)) === toKey(text);

/** Returns those of the values that the contract lists for a field which equal a text, ignoring case. */
export const listSpellings = (name: string, text: string): unknown[] =>
  resolvePath(name).schemas.flatMap(listAllowed).filter(isSpellingOf(text));

const describeRule = (name: string, schemas: readonly Schema[]) =>
  `matches nothing, because in a plan, ${name} ${toRule(schemas)}`;

function toRule(schemas: readonly Schema[]): string {
  const listed = new Set(schemas.flatMap(listAllowed));
  if (listed.size > 0) return `must be ${[...listed].join(' or ')}`;
  const [{ minimum, maximum, pattern, errorMessage } = {}] = schemas;
  if (pattern !== undefined) return errorMessage?.pattern ?? 'has another format';
  if (minimum === undefined) return `must be at most ${maximum}`;
  return maximum === undefined ? `must be at least ${minimum}` : `must be from ${minimum} to ${maximum}`;
}
