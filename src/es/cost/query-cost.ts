import type { Query } from '../client.ts';
import { measureFuzzy, measureLiteral, measureRange, measureWildcard } from './automata.ts';
import { countTerms } from './phrases.ts';

/** The memory of the buffers through which Lucene reads one term's documents and positions. */
const termBytes = 12_000;
const clauseBytes = 300;
/**
 * The memory in which a join records the matching parents, or their scores. It grows with the index, and these sizes
 * suit one with three years of the nation's plans.
 */
const joinBytes = { plain: 30_000, scored: 600_000 };
/**
 * Work that takes time rather than memory is counted as the size of a query that takes as long to compile. A `scan`
 * reads all of a field's terms, as a pattern that begins with a wildcard must.
 */
const workBytes = { term: 1_000, join: 30_000, scan: 50_000 };

/** The options of an innermost clause. */
interface Leaf {
  readonly value?: unknown;
  readonly query?: unknown;
  readonly case_insensitive?: boolean;
  readonly fuzziness?: string | number;
  readonly slop?: number;
}

/** Adds up what the queries of one search take on a shard, in bytes. */
export class QueryCost {
  /** The size of the compiled queries, which would stay in memory if the query cache kept them. */
  kept = 0;
  /** The memory in use while the search runs: the compiled queries, their copies for inner hits, and their buffers. */
  held = 0;
  /** The work that is done once for the search. Like `rebuilt`, it estimates time rather than memory. */
  built = 0;
  /** The work that is repeated for each segment of the index, each search for inner hits, and highlighting. */
  rebuilt = 0;

  /**
   * @param copies how often it is compiled: once more for each enclosing join with inner hits
   * @param depth how many clauses enclose it, each of which repeats its values in a profile
   */
  add(query: Query, copies = 1, depth = 1): void {
    const build = (bytes: number) => {
      this.held += copies * bytes;
      this.built += copies * bytes;
    };
    const keep = (bytes: number) => {
      this.kept += bytes;
      build(bytes);
    };
    keep(clauseBytes);
    const { has_child, has_parent, wildcard, fuzzy, prefix, term, terms, ids, multi_match } = query;
    const join = has_child ?? has_parent;
    if (join !== undefined) {
      const isScored = has_parent?.score === true || (has_child?.score_mode ?? 'none') !== 'none';
      const isCounted = (has_child?.min_children ?? has_child?.max_children) !== undefined;
      this.held += copies * (isScored || isCounted ? joinBytes.scored : joinBytes.plain);
      this.built += workBytes.join;
    }
    for (const inner of listInner(query)) this.add(inner, copies + (join?.inner_hits ? 1 : 0), depth + 1);

    for (const [pattern, { case_insensitive = false }] of readLeaves(wildcard)) {
      keep(measureWildcard(pattern, case_insensitive));
      if (/^[*?]/.test(pattern)) this.rebuilt += workBytes.scan;
    }
    for (const [text, { case_insensitive = false }] of readLeaves(
      prefix ?? term ?? query.match_bool_prefix,
    )) {
      keep(term === undefined || case_insensitive ? measureLiteral(text, case_insensitive) : 4 * text.length);
      // To ignore case, Lucene builds an automaton and minimizes it. That takes several objects for each pair of a
      // state and a character.
      if (case_insensitive) build(200 * text.length * new Set(text).size);
    }
    // A range of tokens, unlike one of numbers, is compiled to an automaton.
    const [lower, upper] = Object.values(query.range?.['joinTokens'] ?? {});
    if (lower !== undefined) keep(measureRange(lower, upper));
    if ((terms ?? ids) !== undefined) {
      const bytes = Buffer.byteLength(JSON.stringify(terms ?? ids));
      keep(bytes);
      this.held += 3 * depth * bytes;
    }
    for (const [text, { fuzziness = 'AUTO' }] of readLeaves(fuzzy)) this.#addFuzzy(text, fuzziness);
    const texts = multi_match
      ? [multi_match.fields].flat().flatMap(() => readLeaves({ multi_match }))
      : readLeaves(query.match ?? query.match_phrase);
    for (const [text, { fuzziness = 0, slop = 0 }] of texts) {
      const count = countTerms(text, slop > 0);
      keep(count * clauseBytes);
      this.held += count * termBytes;
      this.built += count * workBytes.term;
      this.#addFuzzy(text, fuzziness);
    }
  }

  #addFuzzy(text: string, fuzziness: string | number): void {
    const automatic = text.length < 6 ? 1 : 2;
    const bytes = measureFuzzy(text, /^auto/i.test(`${fuzziness}`) ? automatic : Number(fuzziness));
    this.held += bytes;
    this.rebuilt += bytes;
  }
}

/** Returns the clauses directly within one. */
export function listInner(query: Query): Query[] {
  const { bool, boosting, dis_max, constant_score, function_score, has_child, has_parent, nested } = query;
  if (function_score !== undefined && !Array.isArray(function_score)) {
    const filters = function_score.functions?.map(({ filter }) => filter) ?? [];
    return [function_score.query, ...filters].filter((clause) => clause !== undefined);
  }
  if (boosting !== undefined)
    return [boosting.positive, boosting.negative].filter((clause) => clause !== undefined);
  const inner = bool
    ? [bool.must, bool.filter, bool.should, bool.must_not]
    : [dis_max?.queries ?? constant_score?.filter ?? (has_child ?? has_parent ?? nested)?.query];
  return inner.flat().filter((clause) => clause !== undefined);
}

/** Returns the text and options of each field in a clause, from `{ field: text }` or `{ field: { value, … } }`. */
function readLeaves(clause: object = {}): [text: string, options: Leaf][] {
  return Object.values(clause).map((given) => {
    const options: Leaf = typeof given === 'object' ? given : { value: given };
    return [String(options.value ?? options.query), options];
  });
}
