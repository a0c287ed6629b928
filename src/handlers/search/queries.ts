import type { Query, QueryInnerHits } from '../../es/client.ts';
import { measureHit } from '../../es/cost/hit-size.ts';
import { type Compilation, member, type Schemas, searchBounds } from './compilation.ts';
import { listChildren } from './fields.ts';
import { isLater } from './later-relations.ts';
import {
  compileExists,
  compileFuzzy,
  compileIds,
  compileMatch,
  compileMatchPhrase,
  compileMultiMatch,
  compileParentId,
  compilePrefix,
  compileRange,
  compileTerm,
  compileTerms,
  compileWildcard,
  readBoost,
} from './leaves.ts';
import { checkHighlight, compileFetch, compileHighlight, compileSort } from './result-options.ts';

/** The position of a clause in the query. */
export interface Place {
  readonly at: string;
  /** Nesting depth, from 1. */
  readonly depth: number;
  /** The fault to report if a join in this clause asks for inner hits; undefined if it may. */
  readonly noInnerHits: string | undefined;
}

/**
 * Converts a clause of a request for Elasticsearch. Joins reach only documents that the caller may see; the outermost
 * query must still be scoped. Adds faults to `compilation`.
 */
export function compileQuery(compilation: Compilation, clause: Schemas['SearchQuery'], place: Place): Query {
  if (place.depth > searchBounds.depth) {
    compilation.fault(place.at, `is nested too deeply: clauses have at most ${searchBounds.depth} levels`);
    return { match_none: {} };
  }
  compilation.use('clauses', place.at);
  const [kind] = Object.keys(clause) as (keyof Schemas['SearchQuery'])[];
  const at = member(place.at, kind ?? '');
  const { match, match_phrase, multi_match, term, terms, range, prefix, exists, ids, bool } = clause;
  if (match !== undefined) return compileMatch(compilation, match, at);
  if (match_phrase !== undefined) return compileMatchPhrase(compilation, match_phrase, at);
  if (multi_match !== undefined) return compileMultiMatch(compilation, multi_match, at);
  if (term !== undefined) return compileTerm(compilation, term, at);
  if (terms !== undefined) return compileTerms(compilation, terms, at);
  if (range !== undefined) return compileRange(compilation, range, at);
  if (prefix !== undefined) return compilePrefix(compilation, prefix, at);
  if (exists !== undefined) return compileExists(exists);
  if (ids !== undefined) return compileIds(compilation, ids, at);
  if (bool !== undefined) return compileBool(compilation, bool, { ...place, at });
  const { wildcard, fuzzy, has_child, has_parent, parent_id, match_all } = clause;
  if (wildcard !== undefined) return compileWildcard(compilation, wildcard, at);
  if (fuzzy !== undefined) return compileFuzzy(compilation, fuzzy, at);
  if (has_child !== undefined) return compileHasChild(compilation, has_child, { ...place, at });
  if (has_parent !== undefined) return compileHasParent(compilation, has_parent, { ...place, at });
  if (parent_id !== undefined) return compileParentId(compilation, parent_id);
  if (match_all !== undefined) return { match_all: readBoost(match_all) };
  throw new Error('a clause of no kind that the contract has');
}

function compileBool(compilation: Compilation, clause: Schemas['BoolClause'], place: Place): Query {
  const occurrences = (['must', 'filter', 'should', 'must_not'] as const).flatMap((name) => {
    const given = clause[name];
    if (given === undefined) return [];
    const at = member(place.at, name);
    const inner = { ...place, depth: place.depth + 1 };
    const queries = Array.isArray(given)
      ? given.map((each, index) => compileQuery(compilation, each, { ...inner, at: member(at, index) }))
      : [compileQuery(compilation, given as Schemas['SearchQuery'], { ...inner, at })];
    return [[name, queries] as const];
  });
  const { minimum_should_match } = clause;
  return {
    bool: {
      ...Object.fromEntries(occurrences),
      ...(minimum_should_match !== undefined && { minimum_should_match }),
      ...readBoost(clause),
    },
  };
}

function compileHasChild(compilation: Compilation, clause: Schemas['HasChildClause'], place: Place): Query {
  const { score_mode = 'none', min_children, max_children, inner_hits } = clause;
  if (min_children !== undefined && max_children !== undefined && max_children < min_children)
    compilation.fault(member(place.at, 'max_children'), 'must not be less than min_children');
  checkBoost(compilation, clause, place, score_mode !== 'none');
  const type = compilation.relation(clause.type);
  return {
    has_child: {
      type,
      query: compileJoinQuery(compilation, clause, place),
      score_mode,
      ignore_unmapped: true,
      ...(min_children !== undefined && { min_children }),
      ...(max_children !== undefined && { max_children }),
      ...(inner_hits !== undefined && { inner_hits: compileInnerHits(compilation, inner_hits, type, place) }),
      ...readBoost(clause),
    },
  };
}

function compileHasParent(compilation: Compilation, clause: Schemas['HasParentClause'], place: Place): Query {
  const { score = false, inner_hits } = clause;
  checkBoost(compilation, clause, place, score);
  const parent_type = compilation.relation(clause.parent_type);
  if (isLater(parent_type)) compilation.ask(listChildren(parent_type));
  return {
    has_parent: {
      parent_type,
      // Inner hits look up the parent by its ID, but the documents nested in the parent have the same ID. The filter on
      // the relation leaves only the parent itself.
      query: {
        bool: {
          must: [compileJoinQuery(compilation, clause, place)],
          filter: [{ term: { relation: parent_type } }],
        },
      },
      score,
      ignore_unmapped: true,
      ...(inner_hits !== undefined && {
        inner_hits: compileInnerHits(compilation, inner_hits, parent_type, place),
      }),
      ...readBoost(clause),
    },
  };
}

/**
 * Refuses a `boost` on a join that takes its score from the joined documents, because Elasticsearch would ignore it.
 */
function checkBoost(
  compilation: Compilation,
  { boost }: { readonly boost?: number },
  { at }: Place,
  isScored: boolean,
): void {
  if (isScored && boost !== undefined)
    compilation.fault(member(at, 'boost'), 'has no effect on a join; boost the clauses in query instead');
}

/** Returns the query of a join, restricted to visible documents, because inner hits and scores come from it. */
function compileJoinQuery(
  compilation: Compilation,
  { query, inner_hits }: Pick<Schemas['HasChildClause'], 'query' | 'inner_hits'>,
  { at, depth, noInnerHits }: Place,
): Query {
  const reason =
    noInnerHits ?? (inner_hits === undefined ? 'requires inner_hits in the enclosing join' : undefined);
  return compilation.scope(
    compileQuery(compilation, query, { at: member(at, 'query'), depth: depth + 1, noInnerHits: reason }),
  );
}

function compileInnerHits(
  compilation: Compilation,
  given: Schemas['SearchInnerHits'],
  relation: string,
  { at, noInnerHits }: Place,
): QueryInnerHits {
  const place = member(at, 'inner_hits');
  if (noInnerHits !== undefined) compilation.fault(place, noInnerHits);
  const { name = relation, size = 3, sort, highlight, _source: source } = given;
  checkHighlight(compilation, highlight, place);
  compilation.addInnerHits(place, {
    name,
    size,
    sorts: sort?.length ?? 0,
    source,
    maxBytes: measureHit(given),
  });
  return {
    name,
    size,
    sort: compileSort(sort),
    ...compileFetch(source),
    ignore_unmapped: true,
    ...(highlight !== undefined && { highlight: compileHighlight(highlight) }),
  };
}
