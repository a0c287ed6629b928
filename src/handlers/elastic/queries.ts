/** Translates a clause by its kind. The kinds that contain other clauses are here. */

import type { Json, JsonObject } from '../../lib/json/value.ts';
import { occurrences } from '../compiler/clause-parts.ts';
import { member, searchBounds } from '../compiler/compilation.ts';
import { mergeTermClauses, nothing } from './combinations.ts';
import { readPath } from './fields.ts';
import { ignored } from './ignored-options.ts';
import { translateInnerHits } from './inner-hits.ts';
import { readMinimum } from './minimum-matches.ts';
import { readOnlyEntry, readOptions } from './options.ts';
import type { Place, TranslateClause } from './place.ts';
import { queryStringClauses } from './query-string.ts';
import { listItems, type Translation } from './translation.ts';
import { describeUnsupported } from './unsupported.ts';
import { valueClauses } from './value-clauses.ts';
import { readBoost, wordClauses } from './word-clauses.ts';

const kinds = new Map<string, TranslateClause>(
  Object.entries({
    bool: translateBool,
    constant_score: translateConstantScore,
    dis_max: translateDisMax,
    nested: translateNested,
    ...valueClauses,
    ...wordClauses,
    ...queryStringClauses,
  }),
);

export const translatedClauses = [...kinds.keys()];

const oneClause =
  'must be exactly one clause, such as {"match_all":{}}; list several in {"bool":{"must":[...]}}';

export function translateQuery(translation: Translation, clause: Json | undefined, place: Place): JsonObject {
  if (place.depth > searchBounds.depth) {
    translation.fault(place.at, `is nested too deeply: clauses have at most ${searchBounds.depth} levels`);
    return nothing();
  }
  const entry = readOnlyEntry(translation, clause, place.at, oneClause);
  if (entry === undefined || !translation.admit('clauses', place.at)) return nothing();
  const [kind, given] = entry;
  const at = member(place.at, kind);
  const translate = kinds.get(kind);
  if (translate === undefined) {
    translation.fault(at, () => describeUnsupported(kind, translatedClauses));
    return nothing();
  }
  return translation.derived(at, translate(translation, given, { ...place, at, depth: place.depth + 1 }));
}

/** Translates the clauses in the option `name` of the clause at `place`. */
const translateEach = (translation: Translation, given: Json | undefined, place: Place, name: string) =>
  listItems(given, member(place.at, name)).map(({ value, at }) =>
    translateQuery(translation, value, { ...place, at }),
  );

const boolOptions = [...occurrences, 'minimum_should_match', 'boost'] as const;

function translateBool(translation: Translation, given: Json, place: Place): JsonObject {
  const bool = readOptions(translation, given, place.at, boolOptions, ignored.bool);
  const minimum = readMinimum(
    translation,
    bool.minimum_should_match,
    place.at,
  )?.([bool.should ?? []].flat().length);
  if (minimum !== undefined) bool.minimum_should_match = minimum;
  for (const name of occurrences) {
    const isScored = place.isScored === true && (name === 'must' || name === 'should');
    const written = translateEach(translation, bool[name], { ...place, isScored }, name);
    const areAlternatives = name === 'must_not' || (name === 'should' && (minimum ?? 1) <= 1);
    // Merging changes scores, so it is skipped inside `nested`, whose inner hits have scores even in a filter.
    const clauses =
      areAlternatives && !isScored && place.path === ''
        ? mergeTermClauses(written, (merged) => translation.derived(member(place.at, name), merged))
        : written;
    if (clauses.length > 0) bool[name] = clauses;
    else delete bool[name];
  }
  return { bool: translation.copied(place.at, bool) };
}

function translateConstantScore(translation: Translation, given: Json, place: Place): JsonObject {
  const options = readOptions(translation, given, place.at, ['filter', 'boost']);
  const filter = translateQuery(translation, options.filter, {
    ...place,
    at: member(place.at, 'filter'),
    isScored: false,
  });
  const boost = readBoost(translation, options.boost, place.at);
  return { bool: { must: [{ match_all: { boost } }], filter: [filter] } };
}

function translateDisMax(translation: Translation, given: Json, place: Place): JsonObject {
  const { queries, ...options } = readOptions(translation, given, place.at, [
    'queries',
    'tie_breaker',
    'boost',
  ]);
  const should = translateEach(translation, queries, place, 'queries');
  if (should.length === 0) translation.fault(member(place.at, 'queries'), 'must list at least one clause');
  return { bool: translation.copied(place.at, { ...options, should, scoresBest: true }) };
}

const nestedOptions = ['path', 'query', 'score_mode', 'inner_hits', 'boost'] as const;

function translateNested(translation: Translation, given: Json, place: Place): JsonObject {
  const nested = readOptions(translation, given, place.at, nestedOptions, ignored.nested);
  const inside = (name: string) => ({ ...place, path: readPath(nested.path), at: member(place.at, name) });
  nested.query = translateQuery(translation, nested.query, inside('query'));
  if (nested.inner_hits !== undefined)
    nested.inner_hits = translateInnerHits(translation, nested.inner_hits, inside('inner_hits'));
  return { nested: translation.copied(place.at, nested) };
}
