import type { Query } from '../../es/client.ts';
import { type Compilation, member, type Schemas } from './compilation.ts';
import { toIso } from './days.ts';
import { readType, toIndexed, toRelation } from './fields.ts';
import { matchesAnyCase } from './letter-case.ts';
import { readCase, toFuzzy, toFuzzyMatch, toWildcard } from './patterns.ts';

/*
 * Clauses without inner clauses. Each is rebuilt from known members of the request, so nothing else can reach
 * Elasticsearch. Scores do not depend on the frequency of a value, because the index has the similarity `boolean`.
 */

type Value = string | number | boolean;
type Options = {
  readonly [name: string]: unknown;
  readonly boost?: number;
  readonly case_insensitive?: boolean;
  readonly fuzziness?: Schemas['Fuzziness'];
};

const integerBounds: Readonly<Record<string, number>> = {
  integer: 2 ** 31 - 1,
  long: Number.MAX_SAFE_INTEGER,
};

export function compileMatch(compilation: Compilation, clause: Schemas['MatchClause'], at: string): Query {
  const [field, given] = onlyEntry(clause);
  const { value: text, options } = readValue(given, 'query');
  const { fuzziness } = options;
  const query = String(text);
  const place = member(at, field);
  if (readType(field) !== 'text') {
    const inAnyCase = listInAnyCase(compilation, field, text, options, place);
    if (fuzziness === undefined) return inAnyCase[0] ?? toTerm(compilation, field, text, options, place);
    // A fuzzy clause counts each difference in case as a typo, so the whole value is compared, too.
    return bestOf([toFuzzy(compilation, field, { ...options, value: query }, place), ...inAnyCase]);
  }
  compilation.use('characters', place, query.length);
  if (fuzziness !== undefined)
    return toFuzzyMatch(compilation, { ...options, query, fields: [field], fuzziness }, place);
  const operator = options['operator'] === 'and' ? 'and' : 'or';
  return { match: { [field]: { query, operator, ...readBoost(options) } } };
}

export function compileMatchPhrase(
  compilation: Compilation,
  clause: Schemas['MatchPhraseClause'],
  at: string,
): Query {
  const [field, given] = onlyEntry(clause);
  const { value, options } = readValue(given, 'query');
  const query = String(value);
  compilation.use('characters', member(at, field), query.length);
  return { match_phrase: { [field]: { query, slop: Number(options['slop'] ?? 0), ...readBoost(options) } } };
}

export function compileMultiMatch(
  compilation: Compilation,
  clause: Schemas['MultiMatchClause'],
  at: string,
): Query {
  const { query, fields, type = 'best_fields', operator = 'or', fuzziness } = clause;
  const place = member(at, 'query');
  const boost = readBoost(clause);
  const labels = [...new Set(fields)].filter((field) => matchesAnyCase(field, query));
  const others = fields.filter((field) => !labels.includes(field));
  compilation.use('characters', place, query.length * others.length);
  const inLabels = labels.map((field) =>
    toTerm(compilation, field, query, { ...boost, case_insensitive: true }, place),
  );
  if (fuzziness !== undefined)
    return bestOf([toFuzzyMatch(compilation, { ...clause, fuzziness }, place), ...inLabels]);
  // Elasticsearch rejects an operator for phrases, whose words must all match anyway.
  const words = type === 'phrase' ? {} : { operator };
  const inOthers = { multi_match: { query, fields: [...new Set(others)], type, ...words, ...boost } };
  const queries = others.length === 0 ? inLabels : [inOthers, ...inLabels];
  return type === 'most_fields' && queries.length > 1 ? { bool: { should: queries } } : bestOf(queries);
}

/** Returns the clause that compares a label with the text of a `match`, ignoring case; none for any other field. */
function listInAnyCase(
  compilation: Compilation,
  field: string,
  text: Value,
  options: Options,
  at: string,
): Query[] {
  // The translation for `/v1/elastic` has already added this clause, unless the client wrote `.keyword`.
  if (compilation.isPlanSearch || !matchesAnyCase(field, text)) return [];
  return [toTerm(compilation, field, text, { ...options, case_insensitive: true }, at)];
}

/** Matches any of the queries, with the best of their scores. */
function bestOf(queries: Query[]): Query {
  const [first, ...others] = queries;
  return first !== undefined && others.length === 0 ? first : { dis_max: { queries } };
}

export function compileTerm(compilation: Compilation, clause: Schemas['TermClause'], at: string): Query {
  const [field, given] = onlyEntry(clause);
  const { value, options } = readValue(given, 'value');
  return toTerm(compilation, field, value, options, member(at, field));
}

export function compileTerms(compilation: Compilation, clause: Schemas['TermsClause'], at: string): Query {
  const [field, given] = onlyEntry(clause);
  // The contract's schema guarantees a list of values.
  const values = given as readonly Value[];
  compilation.use('values', member(at, field), values.length);
  const indexed = values.map((value, index) =>
    toIndexedValue(compilation, field, value, member(member(at, field), index)),
  );
  return { terms: { [toIndexed(field).field]: indexed } };
}

export function compileRange(compilation: Compilation, clause: Schemas['RangeClause'], at: string): Query {
  const [field, given] = onlyEntry(clause);
  const place = member(at, field);
  // The contract's schema allows only bounds and a boost here.
  const bounds = given as Readonly<Partial<Record<'gt' | 'gte' | 'lt' | 'lte', string | number>>> & Options;
  if (bounds.gt !== undefined && bounds.gte !== undefined)
    compilation.fault(member(place, 'gte'), 'must not be combined with gt');
  if (bounds.lt !== undefined && bounds.lte !== undefined)
    compilation.fault(member(place, 'lte'), 'must not be combined with lt');
  const names = (['gt', 'gte', 'lt', 'lte'] as const).filter((name) => bounds[name] !== undefined);
  if (names.length === 0) compilation.fault(place, 'must have one of gt, gte, lt, lte');
  const indexed = names.map((name) => [
    name,
    toComparable(compilation, field, bounds[name] ?? 0, member(place, name)),
  ]);
  return { range: { [field]: { ...Object.fromEntries(indexed), ...readBoost(bounds) } } };
}

/** Lucene fails on longer prefixes. */
const maxPrefixBytes = 1_000;

export function compilePrefix(compilation: Compilation, clause: Schemas['PrefixClause'], at: string): Query {
  const [name, given] = onlyEntry(clause);
  const { value, options } = readValue(given, 'value');
  const { field, prefix } = toIndexed(name);
  const maxBytes = maxPrefixBytes - prefix.length;
  if (Buffer.byteLength(String(value)) > maxBytes)
    compilation.fault(member(at, name), `must be at most ${maxBytes} bytes in UTF-8`);
  return {
    prefix: {
      [field]: {
        value: prefix + value,
        ...readCase(compilation, name, value, options, member(at, name)),
        ...readBoost(options),
      },
    },
  };
}

export function compileWildcard(
  compilation: Compilation,
  clause: Schemas['WildcardClause'],
  at: string,
): Query {
  const [field, given] = onlyEntry(clause);
  const { value, options } = readValue(given, 'value');
  return toWildcard(compilation, field, { ...options, value: String(value) }, member(at, field));
}

export function compileFuzzy(compilation: Compilation, clause: Schemas['FuzzyClause'], at: string): Query {
  const [field, given] = onlyEntry(clause);
  const { value, options } = readValue(given, 'value');
  return toFuzzy(compilation, field, { ...options, value: String(value) }, member(at, field));
}

export function compileExists(clause: Schemas['ExistsClause']): Query {
  const { field, prefix } = toIndexed(clause.field);
  const boost = readBoost(clause);
  return prefix === ''
    ? { exists: { field, ...boost } }
    : { prefix: { [field]: { value: prefix, ...boost } } };
}

export function compileIds(
  compilation: Compilation,
  { values, boost }: Schemas['IdsClause'],
  at: string,
): Query {
  compilation.use('values', member(at, 'values'), values.length);
  return { ids: { values: [...values], ...readBoost({ boost }) } };
}

export function compileParentId({ type, id, boost }: Schemas['ParentIdClause']): Query {
  return {
    parent_id: { type: toRelation(type), id, ignore_unmapped: true, ...readBoost({ boost }) },
  };
}

/** Returns the boost of a clause, if it has one. */
export function readBoost({ boost }: { readonly boost?: number | undefined }): { boost?: number } {
  return boost === undefined ? {} : { boost };
}

function toTerm(compilation: Compilation, field: string, given: Value, options: Options, at: string): Query {
  const value = toIndexedValue(compilation, field, given, at);
  return {
    term: {
      [toIndexed(field).field]: {
        value,
        ...readCase(compilation, field, given, options, at),
        ...readBoost(options),
      },
    },
  };
}

/** Checks an exact value, and returns it as the index has it. */
function toIndexedValue(compilation: Compilation, field: string, given: Value, at: string): Value {
  if (field === 'relation') return toRelation(String(given));
  const { prefix } = toIndexed(field);
  return prefix === '' ? toComparable(compilation, field, given, at) : prefix + given;
}

/** Checks a number, and gives a date the index's spelling. */
function toComparable(compilation: Compilation, field: string, given: Value, at: string): Value {
  checkNumber(compilation, field, given, at);
  return readType(field) === 'date' ? toIso(String(given)) : given;
}

/** Elasticsearch rejects numbers that an integer's type cannot hold. */
export function checkNumber(compilation: Compilation, field: string, value: Value, at: string): void {
  const max = integerBounds[readType(field)];
  if (max === undefined || (Number.isInteger(value) && Number(value) >= -max - 1 && Number(value) <= max))
    return;
  compilation.fault(at, `must be a whole number from ${-max - 1} to ${max}`);
}

/** Returns the field of a clause, and its value. The contract allows only one. */
function onlyEntry(clause: object): [field: string, given: unknown] {
  const [entry] = Object.entries(clause);
  if (entry === undefined) throw new Error('a clause without a field');
  return entry;
}

/** Returns the value to search for, which is given alone or in an object with options. */
function readValue(
  given: unknown,
  name: 'query' | 'value',
): { readonly value: Value; readonly options: Options } {
  if (typeof given !== 'object' || given === null) return { value: given as Value, options: {} };
  // The contract's schema guarantees that the object has its `query` or `value`.
  const options = given as Options;
  return { value: options[name] as Value, options };
}
