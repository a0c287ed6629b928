/** Clauses that compare a pattern with the index's term dictionary, which all organizations share. */

import type { Query } from '../../es/client.ts';
import { isCheapPattern, maxNonAscii, withoutAccents } from '../../es/lists/clauses.ts';
import { ignoresCase } from '../../es/lists/labels.ts';
import { type Compilation, type Schemas, searchBounds } from './compilation.ts';
import { readType, toIndexed } from './fields.ts';
import type { PatternInput } from './input.ts';

/**
 * Makes a fuzzy clause try all similar words. Elasticsearch's default `rewrite` keeps only the 50 nearest, so words of
 * other organizations could displace the caller's.
 */
const rewrite = 'constant_score';

interface FuzzyMatch extends Omit<Schemas['MultiMatchClause'], 'fields'> {
  readonly fields: readonly string[];
  readonly fuzziness: Schemas['Fuzziness'];
}

export function toWildcard(
  compilation: Compilation,
  name: string,
  options: Schemas['WildcardOptions'] & PatternInput,
  at: string,
): Query {
  const { value, case_insensitive = false, boost = 1 } = options;
  // A pattern such as `dent*` is as cheap to compile as a `prefix`, so at `/v1/elastic` it does not count toward
  // `patternBytes`.
  const isBeginning = compilation.isPlanSearch && /^[^*?]+\*$/.test(value);
  checkPattern(compilation, value, at, 1, isBeginning);
  // After a `*`, each `?` can double the states of Lucene's automaton.
  if ((value.match(/[*?]/g)?.length ?? 0) > searchBounds.wildcards)
    compilation.fault(at, `must have at most ${searchBounds.wildcards} of * and ?`);
  const { field, prefix } = toIndexed(name);
  return orInWords(field, options, (each) => ({
    wildcard: { [each]: { value: prefix + value, case_insensitive, boost } },
  }));
}

function orInWords(field: string, { wordsField }: PatternInput, toClause: (field: string) => Query): Query {
  return wordsField === undefined
    ? toClause(field)
    : { dis_max: { queries: [field, wordsField].map(toClause) } };
}

/**
 * At `/v1/elastic`, ranks an exact match above one with a typo, by averaging the scores of both queries.
 * `POST /v1/search` is exempt, because its contract promises the same score for both.
 */
function preferExact({ isPlanSearch }: Compilation, withTypos: Query, exact: Query): Query {
  return isPlanSearch ? { bool: { must: [withTypos], should: [exact], boost: 0.5 } } : withTypos;
}

export function toFuzzy(
  compilation: Compilation,
  name: string,
  options: Schemas['FuzzyOptions'] & PatternInput,
  at: string,
): Query {
  const { value, fuzziness = 'AUTO', prefix_length = 0, transpositions = true, boost = 1 } = options;
  if (name === '_id') compilation.fault(at, 'cannot be fuzzy; use objectId instead');
  checkPattern(compilation, value, at);
  const { field, prefix } = toIndexed(name);
  // An attribute is indexed as `NAME:value`. That prefix must match exactly, and does not count toward the lengths.
  const lengths = readAutoLengths(compilation, fuzziness, at)?.map((length) => prefix.length + length);
  const exact = { value: prefix + value, boost };
  const similar = {
    ...exact,
    fuzziness: lengths === undefined ? fuzziness : `AUTO:${lengths.join()}`,
    prefix_length: prefix.length + prefix_length,
    transpositions,
    rewrite,
  };
  return orInWords(field, options, (each) =>
    preferExact(compilation, { fuzzy: { [each]: similar } }, { term: { [each]: exact } }),
  );
}

/** Matches the words of a text despite typos. */
export function toFuzzyMatch(compilation: Compilation, clause: FuzzyMatch, at: string): Query {
  const { query, type = 'best_fields', operator = 'or', fuzziness, prefix_length = 0, boost = 1 } = clause;
  const fields = [...new Set(clause.fields)];
  if (type === 'phrase') compilation.fault(at, 'cannot be a fuzzy phrase; remove either fuzziness or type');
  checkPattern(compilation, query, at, fields.length);
  readAutoLengths(compilation, fuzziness, at);
  const exact = { multi_match: { query, fields, type, operator, boost } };
  const match = { ...exact.multi_match, fuzziness, prefix_length, fuzzy_rewrite: rewrite };
  const texts = fields.filter((field) => readType(field) === 'text');
  if (texts.length === 0 || !/s\b/i.test(query))
    return preferExact(compilation, { multi_match: match }, exact);
  // For a word that ends in s, such as the typo `drgs`, the index's analyzer adds the singular, and Elasticsearch never
  // applies fuzziness to a word with two forms. So the text is also searched with the standard analyzer.
  const asTyped = { ...match, query: withoutAccents(query), fields: texts, analyzer: 'standard' };
  const queries = [{ multi_match: match }, { multi_match: asTyped }];
  return preferExact(compilation, { dis_max: { queries } }, exact);
}

/** Returns the lengths from which `AUTO` allows one typo and two; undefined for a fixed number of typos. */
function readAutoLengths(
  compilation: Compilation,
  fuzziness: Schemas['Fuzziness'],
  at: string,
): number[] | undefined {
  const [name, lengths = '3,6'] = `${fuzziness}`.toUpperCase().split(':');
  if (name !== 'AUTO') return undefined;
  const [low = 0, high = 0] = lengths.split(',').map(Number);
  // The estimate of a search's cost assumes the default, `AUTO:3,6`, so shorter lengths are refused.
  if (low < 3 || high < Math.max(low, 6))
    compilation.fault(
      at,
      'must have a fuzziness of AUTO:3,6, or one with greater lengths, the smaller first',
    );
  return [low, high];
}

/** Returns the option `case_insensitive` of a `term` or a `prefix`, if it is set. */
export function readCase(
  compilation: Compilation,
  name: string,
  value: unknown,
  { case_insensitive }: { readonly case_insensitive?: boolean },
  at: string,
): { case_insensitive?: true } {
  if (case_insensitive !== true) return {};
  const text = String(value);
  compilation.use('characters', at, text.length);
  if (name === '_id') compilation.fault(at, 'cannot ignore case; use objectId instead');
  if (!ignoresCase(text))
    compilation.fault(
      at,
      'is too long, or has too many characters outside of ASCII, to ignore case; remove case_insensitive',
    );
  return { case_insensitive };
}

/** Limits the number and size of patterns, because Elasticsearch compiles each on every shard, without a timeout. */
function checkPattern(compilation: Compilation, text: string, at: string, fields = 1, isSmall = false): void {
  const bytes = Buffer.byteLength(text);
  compilation.use('patterns', at, fields);
  if (!isSmall) compilation.use('patternBytes', at, fields * bytes);
  if (bytes > searchBounds.onePatternBytes)
    compilation.fault(
      at,
      `must be at most ${searchBounds.onePatternBytes} bytes of UTF-8 in a wildcard or fuzzy clause`,
      'costly-pattern',
    );
  if (!isCheapPattern(text))
    compilation.fault(
      at,
      `must have at most ${maxNonAscii} distinct characters outside of ASCII`,
      'costly-pattern',
    );
}
