/**
 * The validator refuses an unknown name with a list of all allowed ones. A search allows more than a hundred fields, so
 * this says what to write instead. Like the validator's messages, a remedy repeats no text of the client.
 */
import { properties } from '../../es/generated/mapping.ts';
import { nodes, splitPath, toPath, withoutKeyword } from '../../es/paths.ts';
import { unsearchablePaths } from '../../es/plan-schema.ts';
import { countTypos } from '../../lib/count-typos.ts';
import { type Check, checkSearchRequest, type Fault } from '../../routes/generated/validators.js';

const useWords = 'use multi_match with fields such as planName and benefits.name, or GET /v1/plans?q=';
const useHitSource = 'use _source';
const useTerms = 'put one terms aggregation in the aggs of another';

/** What replaces the parts of Elasticsearch's language that Planbase leaves out. */
const replacements = new Map(
  Object.entries({
    query_string: useWords,
    simple_query_string: useWords,
    combined_fields: useWords,
    more_like_this: useWords,
    q: useWords,
    match_phrase_prefix: 'use wildcard, or GET /v1/plans?q=',
    match_bool_prefix: 'use wildcard, or GET /v1/plans?q=',
    regexp: 'use wildcard or prefix',
    constant_score: 'use bool with filter',
    dis_max: 'use bool with should',
    boosting: 'use bool with should and boost',
    function_score: 'use bool with should and boost, or sort',
    and: 'use bool with must',
    or: 'use bool with should',
    not: 'use bool with must_not',
    post_filter: 'use bool with filter in query',
    search_after: 'use paged and cursor',
    scroll: 'use paged and cursor',
    limit: 'use size',
    stored_fields: useHitSource,
    docvalue_fields: useHitSource,
    ignore_unmapped: 'leave it out',
    composite: useTerms,
    multi_terms: useTerms,
    filters: 'use one filter aggregation for each',
    date_range: 'use a filter aggregation with a range',
    extended_stats: 'use stats or percentiles',
    top_hits: 'use sort, or inner_hits in a join',
  }),
);

const usesByType: Readonly<Record<string, string>> = {
  keyword: 'an exact text; search it with term, terms, prefix, or wildcard, and aggregate it with terms',
  boolean: 'true or false; search it with term, and aggregate it with terms',
  date: 'a date; search it with term or range, and aggregate it with terms or date_histogram',
};
const usesOfNumbers =
  'a number; search it with term, terms, or range, and aggregate it with stats or histogram';

const definitions = new Map<string, { readonly type: string; readonly fields?: object }>(
  Object.entries(properties),
);
const fieldPaths = nodes.flatMap(({ relation, fields }) => fields.map((field) => toPath(relation, field)));
const objectPaths = nodes.slice(1).map(({ relation }) => toPath(relation));

const unknownProperty = 'is not an allowed property';
const listOfAllowed = `${unknownProperty}; allowed properties are `;
/** The places where the name of a field is a value. */
const fieldPlaces = /\/(?:field|fields\/\d+|sort\/\d+|_source(?:\/includes|\/excludes)?(?:\/\d+)?)$/;

/** These two limit the work of comparing names, which a client could otherwise make large. */
const maxRemedies = 10;
const maxNameLength = 128;

/** Of all bodies, only a search gets remedies. */
export function addRemedies(faults: readonly Fault[], body: unknown, check: Check): readonly Fault[] {
  if (check !== checkSearchRequest) return faults;
  return faults.map(({ pointer, detail }, index) => {
    if (index < maxRemedies) return { pointer, detail: explain({ pointer, detail }, body) };
    if (detail.startsWith(listOfAllowed)) return { pointer, detail: unknownProperty };
    return { pointer, detail: detail.startsWith('must be one of "') ? 'is not an allowed value' : detail };
  });
}

function explain({ pointer, detail }: Fault, body: unknown): string {
  const steps = pointer.split('/').slice(1);
  const last = steps.at(-1) ?? '';
  if (detail.startsWith(listOfAllowed)) {
    const allowed = detail.slice(listOfAllowed.length).split(', ');
    // Inner hits have an option `name`, but no options have the names of two fields.
    const areFields = allowed.filter((name) => definitions.has(name)).length > 1;
    if (areFields && last === 'boost') return `${unknownProperty}; put this clause in a bool with that boost`;
    if (areFields) return explainField(last, pointer);
    const remedy = findReplacement(last, allowed);
    return remedy === undefined ? detail : `${unknownProperty}; ${remedy}`;
  }
  if (detail === 'must have at most 1 property' && !/\/(?:sort\/\d+|order)$/.test(pointer))
    return `${detail}; to require several conditions, list them in {"bool":{"must":[...]}}`;
  const value = steps.reduce((within, step) => Object(within)[step], body);
  if (typeof value !== 'string') return detail;
  const name = value.slice(0, maxNameLength);
  if (fieldPlaces.test(pointer)) return explainField(name, pointer);
  return last === 'path' ? `must be the path of an object: ${objectPaths.join(', ')}` : detail;
}

/** Returns what to write in place of a clause, an aggregation, or an option. */
function findReplacement(name: string, allowed: readonly string[]): string | undefined {
  const replacement = replacements.get(name);
  if (replacement !== undefined) return replacement;
  if (isField(name)) return `put a field in a clause, such as {"query":{"match":{"${name}":...}}}`;
  const isClause = checkSearchRequest({ query: { [name]: null } }).every(
    ({ detail }) => !detail.startsWith(unknownProperty),
  );
  if (isClause && allowed.includes('query')) return 'put this clause in query';
  if (['must', 'filter', 'should', 'must_not'].includes(name))
    return `write {"query":{"bool":{"${name}":[...]}}}`;
  return suggest(name, allowed);
}

/** Whether a name is that of an indexed property, either bare or as a path. */
function isField(name: string): boolean {
  const { relation, field } = splitPath(name);
  if (relation === undefined) return nodes.some(({ fields }) => fields.includes(field));
  return name.endsWith(field) && fieldPaths.includes(toPath(relation, field));
}

/** Says why a field cannot be used at a place. */
function explainField(written: string, pointer: string): string {
  if (/[*^]/.test(written))
    return 'must name one field, without * or ^; to weigh fields, use bool with should and boost';
  if (pointer.includes('/_source/excludes/')) return 'is not a field of any hit; leave it out';
  const name = withoutKeyword(written);
  const { relation, field } = splitPath(name);
  const path = relation === undefined ? name : toPath(relation, field);
  const stored = unsearchablePaths.find((each) => `${path}.`.startsWith(`${each}.`));
  if (stored !== undefined) {
    const remedy =
      stored === 'premiums' ? 'use the premium filters of GET /v1/plans' : 'read the plan by its ID';
    return `cannot be used, because ${stored} is stored but not indexed; ${remedy}`;
  }
  if (relation !== undefined && /\/(?:_source|highlight)(?:\/|$)/.test(pointer))
    return `cannot be a path, because a hit has only its own fields; use nested with the path ${toPath(relation)}, and the field's bare name in its inner_hits. A hit's sort also has the values that it was sorted by`;
  if (name === '_id') return 'cannot be used here; write objectId';
  if (/^(?:attributes|planId|relation|revision)(?:\.|$)/.test(name))
    return 'cannot be used here; search it with term';
  if (isField(name)) return `cannot be used here: ${name} is ${describeUses(name, field)}`;
  if (relation !== undefined && !name.endsWith(field))
    return `is an object; name one of its fields, such as ${path}, or use nested or exists`;
  return `is not a field; ${suggest(name, fieldPaths) ?? "write its path as in the plan's JSON, or attributes.NAME for a field of your own"}`;
}

function describeUses(name: string, field: string): string {
  const { type = '', fields } = definitions.get(field) ?? {};
  if (type !== 'text') return usesByType[type] ?? usesOfNumbers;
  const words = 'a text; search its words with match or match_phrase';
  return fields === undefined
    ? words
    : `${words}, or write ${name}.keyword to sort, group, or search by all of it`;
}

/** Suggests up to three of the nearest names. Their last steps count first, because people often miss an earlier one. */
function suggest(name: string, known: readonly string[]): string | undefined {
  const simplify = (text: string) => text.toLowerCase().replaceAll('_', '');
  const toLastStep = (path: string) => simplify(path.slice(path.lastIndexOf('.') + 1));
  const typed = toLastStep(name);
  const maxTypos = Math.min(Math.floor(typed.length / 3), 3);
  const measured = known.map((each) => ({ each, typos: countTypos(typed, toLastStep(each), maxTypos) }));
  const fewest = Math.min(...measured.map(({ typos }) => typos));
  if (typed === '' || fewest === Infinity) return undefined;
  // A typed name also fits longer ones that begin with it. The shortest come first, and of those, paths that begin alike.
  const hasSameStart = (each: string) => simplify(each).startsWith(simplify(name).slice(0, 5));
  const rank = (each: string) => toLastStep(each).length + (hasSameStart(each) ? 0 : 0.5);
  const nearest = measured.filter(({ typos }) => typos === fewest).map(({ each }) => each);
  return `did you mean ${nearest
    .toSorted((a, b) => rank(a) - rank(b))
    .slice(0, 3)
    .join(' or ')}?`;
}
