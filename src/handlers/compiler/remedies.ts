/**
 * The validator refuses an unknown name with a list of all allowed ones. A search allows more than a hundred fields, so
 * this module replaces the list with a remedy, which says what to write. Like the validator's messages, a remedy
 * repeats no text of the client.
 */

import { nestedRelations, partsByRelation } from '../../es/parts.ts';
import { nodes, splitPath, toPath, withoutKeyword } from '../../es/paths.ts';
import { countTypos } from '../../lib/count-typos.ts';
import { hasCode, readCause } from '../../lib/fault-code.ts';
import { maxCustomNames } from '../../plan/custom.ts';
import { type Check, checkSearchRequest, type Fault } from '../../routes/generated/validators.js';
import { searchBounds } from './compilation.ts';
import { isInCustom } from './custom-lists.ts';
import { findType } from './fields.ts';
import { customPaths, findPath, fixedPaths, mapPaths, type ResolvedPath } from './resolve-path.ts';

export const planRoute = 'POST /v1/elastic/plans/_search';

const useUnfinished = `use wildcard, or ${planRoute}`;
const useWords = 'use multi_match with fields such as planName and benefits.name, or GET /v1/plans?q=';
const useHitSource = 'use _source';
const useTerms = 'put one terms aggregation in the aggs of another';

/** What replaces the parts of Elasticsearch's language that Planbase leaves out, and an option that it once had. */
const replacements = new Map(
  Object.entries({
    query_string: useWords,
    simple_query_string: useWords,
    combined_fields: useWords,
    more_like_this: useWords,
    q: useWords,
    match_phrase_prefix: useUnfinished,
    match_bool_prefix: useUnfinished,
    regexp: 'use wildcard or prefix',
    constant_score: 'use bool with filter',
    dis_max: 'use bool with should',
    boosting: 'use bool with should and boost',
    function_score: 'use bool with should and boost, or sort',
    and: 'use bool with must',
    or: 'use bool with should',
    not: 'use bool with must_not',
    post_filter: `to narrow the hits but not the aggregations, use ${planRoute}`,
    search_after: 'use paged and cursor',
    scroll: 'use paged and cursor',
    limit: 'use size',
    stored_fields: useHitSource,
    docvalue_fields: useHitSource,
    ignore_unmapped: 'leave it out',
    composite: useTerms,
    multi_terms: useTerms,
    filters: 'use one filter aggregation for each',
    missing: 'use a filter aggregation with exists in must_not',
    date_range: 'use a filter aggregation with a range',
    extended_stats: 'use stats or percentiles',
    top_hits: 'use sort, or inner_hits in a join',
    allRelations: 'leave it out, because every search covers the objects of all relations',
  }),
);

const usesByType: Readonly<Record<string, string>> = {
  keyword: 'an exact text; search it with term, terms, prefix, or wildcard, and aggregate it with terms',
  boolean: 'true or false; search it with term, and aggregate it with terms',
  date: 'a date; search it with term or range, and aggregate it with terms or date_histogram',
};
const usesOfNumbers =
  'a number; search it with term, terms, or range, and aggregate it with stats or histogram';

const annotatedPaths = nodes.flatMap(({ relation, fields }) =>
  fields.map((field) => toPath(relation, field)),
);
const partPaths = [...fixedPaths].flatMap(([name, { isPart, isObject }]) =>
  isPart && !isObject ? [name] : [],
);
const fieldPaths = [...annotatedPaths, ...partPaths];
const objectPaths = nodes.slice(1).map(({ relation }) => toPath(relation));
const partListPaths = nestedRelations.map((relation) => toPath(relation));
const unindexedPaths = [...partsByRelation].flatMap(([relation, { unindexed }]) =>
  unindexed.map((path) => toPath(relation, path)),
);

const unknownProperty = 'is not an allowed property';
/** Matches the JSON pointers at which a field's name is a value rather than a key, such as `/sort/0`. */
const fieldPlaces = /\/(?:field|fields\/\d+|sort\/\d+|_source(?:\/includes|\/excludes)?(?:\/\d+)?)$/;

/** Suggesting similar names is costly, so the number of remedies and the length of a compared name are limited. */
const maxRemedies = 10;
const maxNameLength = 128;

/** The remedies in which the two routes for searches differ. */
interface Route {
  readonly explainField: (written: string, pointer: string) => string;
  readonly findReplacement: (name: string, allowed: readonly string[]) => string | undefined;
  /** How to get further hits on this route, in the words of an error message. */
  readonly paging: string;
  /** The paths that `nested` accepts. */
  readonly objectPaths: readonly string[];
}

const objectSearch: Route = {
  explainField: explainObjectField,
  findReplacement,
  paging: 'paged and cursor',
  objectPaths,
};
const planSearch: Route = {
  explainField: explainPlanField,
  // The translation has already refused unknown options, so this option is known, but does not fit its field.
  findReplacement: () => 'leave it out',
  paging: 'a scroll, or sort and search_after',
  objectPaths: [...objectPaths, ...partListPaths, 'or a list of objects in custom, such as custom.tiers'],
};

/** Adds the remedy to a fault of a search that was translated from Elasticsearch's language. */
export function addPlanRemedy(fault: Fault, input: unknown): Fault {
  return { pointer: fault.pointer, detail: explain(fault, input, planSearch) };
}

/** Adds remedies to the faults of a `POST /v1/search` body. The faults of other bodies are returned unchanged. */
export function addRemedies(faults: readonly Fault[], body: unknown, check: Check): readonly Fault[] {
  if (check !== checkSearchRequest) return faults;
  return faults.map((fault, index) => {
    const { pointer, detail } = fault;
    if (index < maxRemedies) return { pointer, detail: explain(fault, body, objectSearch) };
    if (hasCode(fault, 'additionalProperties')) return { pointer, detail: unknownProperty };
    return { pointer, detail: hasCode(fault, 'enum') ? 'is not an allowed value' : detail };
  });
}

function explain(fault: Fault, body: unknown, route: Route): string {
  const { pointer, detail } = fault;
  const cause = readCause(fault);
  const steps = pointer.split('/').slice(1);
  const last = steps.at(-1) ?? '';
  if (cause.code === 'additionalProperties' && cause.allowed.length > 0) {
    const { allowed } = cause;
    // Tell a list of fields from a list of options. One match is not enough, since `name` is both a field and an option
    // of inner hits.
    const areFields = allowed.filter((name) => fixedPaths.has(name)).length > 1;
    if (areFields && last === 'boost') return `${unknownProperty}; put this clause in a bool with that boost`;
    if (areFields) return route.explainField(last, pointer);
    const remedy = route.findReplacement(last, allowed);
    return remedy === undefined ? detail : `${unknownProperty}; ${remedy}`;
  }
  if (cause.code === 'maxProperties' && cause.limit === 1 && !/\/(?:sort\/\d+|order)$/.test(pointer))
    return `${detail}; to require several conditions, list them in {"bool":{"must":[...]}}`;
  const value = steps.reduce((within, step) => Object(within)[step], body);
  if ((pointer === '/size' || pointer === '/from') && cause.code === 'maximum')
    return `${detail}; get further hits with ${route.paging}`;
  if (typeof value !== 'string') return detail;
  // If a value may be a text or an object, the validator's message only names those two forms, not the actual mistake.
  if (cause.code === 'anyOf' && last !== 'fuzziness' && steps.slice(-2).some(takesAnyText)) {
    if (value === '') return 'must not be empty; omit it if it has no value';
    if (value.length > searchBounds.characters)
      return `must have at most ${searchBounds.characters} characters`;
  }
  if (last === 'type' && value.endsWith('_prefix'))
    return `${detail}; for an incomplete word, ${useUnfinished}`;
  const name = value.slice(0, maxNameLength);
  if (fieldPlaces.test(pointer)) return route.explainField(name, pointer);
  // Only the path of a sort's `nested` in `custom` has a pattern, whose message says what to write.
  if (last !== 'path' || cause.code === 'pattern') return detail;
  if (partListPaths.includes(name)) return route.explainField(name, pointer);
  if (route === objectSearch && isInCustom(name)) return route.explainField(name, pointer);
  return `must be the path of an object: ${route.objectPaths.join(', ')}`;
}

/** Whether a name is that of a field whose values are not limited to numbers, dates, or booleans. */
const takesAnyText = (name: string): boolean => ['text', 'keyword', 'any'].includes(findType(name) ?? '');

/** Returns what to write in place of a clause, an aggregation, or an option. */
function findReplacement(name: string, allowed: readonly string[]): string | undefined {
  const replacement = replacements.get(name);
  if (replacement !== undefined) return replacement;
  const path = fixedPaths.get(name);
  if (path !== undefined && !path.isObject)
    return `put a field in a clause, such as {"query":{"match":{"${name}":...}}}`;
  const isClause = checkSearchRequest({ query: { [name]: null } }).every(
    (fault) => !hasCode(fault, 'additionalProperties'),
  );
  if (isClause && allowed.includes('query')) return 'put this clause in query';
  if (['must', 'filter', 'should', 'must_not'].includes(name))
    return `write {"query":{"bool":{"${name}":[...]}}}`;
  return suggest(name, allowed);
}

/** Says why a field cannot be used at a place of `POST /v1/search`. */
function explainObjectField(written: string, pointer: string): string {
  const isShown = /\/(?:_source|highlight)(?:\/|$)/.test(pointer);
  if (written.includes('^')) return `cannot have a weight; use bool with should and boost, or ${planRoute}`;
  if (written.includes('*') && isShown) return `cannot have *; name each field, or use ${planRoute}`;
  if (pointer.includes('/_source/excludes/')) return 'is not a field of any hit; leave it out';
  const name = withoutKeyword(written);
  const path = findPath(name);
  if (path?.isPart || path?.entry !== undefined) return `cannot be used here; use ${planRoute}`;
  if (name === 'issuer.text') return `is not a field; to find the words of issuer, use ${planRoute}`;
  if (/^(?:attributes|planId|relation|revision)(?:\.|$)/.test(name))
    return 'cannot be used here; search it with term';
  const { relation } = splitPath(name);
  if (relation !== undefined && isShown)
    return `cannot be a path, because a hit has only its own fields; use ${planRoute}, or nested with the path ${toPath(relation)}, and the field's bare name in its inner_hits`;
  return explainPlanField(written);
}

/** Says why a name is no field of a plan, or what that field can be used for. */
export function explainPlanField(written: string): string {
  if (/[*^]/.test(written)) return 'must name one field, without * or ^; a multi_match can list up to ten';
  const name = withoutKeyword(written);
  const stored = unindexedPaths.find((each) => `${name}.`.startsWith(`${each}.`));
  if (stored !== undefined) {
    const remedy = stored.startsWith('premiums')
      ? 'use the premium filters of GET /v1/plans'
      : 'read the plan by its ID';
    return `cannot be used, because ${stored} is stored but not indexed; ${remedy}`;
  }
  if (name === '_id') return 'cannot be used here; write objectId';
  const path = findPath(name);
  if (name !== written && path !== undefined && path.type !== 'text' && findPath(written) === undefined)
    return `is not a field; write ${name}, without .keyword`;
  if (path !== undefined) return describeUses(name, path);
  const map = [...mapPaths, 'attributes'].find((each) => name.startsWith(`${each}.`));
  if (map !== undefined) {
    const depth = customPaths.includes(map) ? `. A path has up to ${maxCustomNames} names after custom` : '';
    return `is not a field; a name in ${map} starts with a letter, and has up to 64 letters, digits, _, and -${depth}`;
  }
  const ownFields =
    "write its path as in the plan's JSON, with custom.NAME or attributes.NAME for a field of your own";
  return `is not a field; ${suggest(name, fieldPaths) ?? ownFields}`;
}

function describeUses(name: string, { type, isObject, entry }: ResolvedPath): string {
  if (isObject) {
    const example =
      fieldPaths.find((each) => each.startsWith(`${name}.`) && !each.endsWith('._org')) ?? `${name}.NAME`;
    return `is an object; name one of its fields, such as ${example}, or use exists`;
  }
  if (entry !== undefined) return 'cannot be used here; search it with match, term, or range';
  if (type !== 'text') return `cannot be used here: ${name} is ${usesByType[type] ?? usesOfNumbers}`;
  const words = `cannot be used here: ${name} is a text; search its words with match or match_phrase`;
  return fixedPaths.has(`${name}.keyword`)
    ? `${words}, or write ${name}.keyword to sort, group, or search by all of it`
    : words;
}

/**
 * Suggests up to three similar names. Paths are compared by their last segment, because people often omit or mistake an
 * earlier one.
 */
export function suggest(name: string, known: readonly string[]): string | undefined {
  const simplify = (text: string) => text.toLowerCase().replaceAll('_', '');
  const toLastStep = (path: string) => simplify(path.slice(path.lastIndexOf('.') + 1));
  const typed = toLastStep(name);
  const maxTypos = Math.min(Math.floor(typed.length / 3), 3);
  const measured = known.map((each) => ({ each, typos: countTypos(typed, toLastStep(each), maxTypos) }));
  const fewest = Math.min(...measured.map(({ typos }) => typos));
  if (typed === '' || fewest === Infinity) return undefined;
  // `countTypos` also accepts longer names that begin with the typed one. Prefer the shortest, and then paths with the
  // same first five characters.
  const hasSameStart = (each: string) => simplify(each).startsWith(simplify(name).slice(0, 5));
  const rank = (each: string) => toLastStep(each).length + (hasSameStart(each) ? 0 : 0.5);
  const nearest = measured.filter(({ typos }) => typos === fewest).map(({ each }) => each);
  return `did you mean ${nearest
    .toSorted((a, b) => rank(a) - rank(b))
    .slice(0, 3)
    .join(' or ')}?`;
}
