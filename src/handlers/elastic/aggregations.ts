/** Translates aggregations by their kinds, and restores their names in the results. */
import type { Json } from '../../lib/json/value.ts';
import { member } from '../compiler/compilation.ts';
import type { Aggregation, Aggregations } from './aggregation-types.ts';
import { fieldAggregations } from './field-aggregations.ts';
import { filterAggregations } from './filter-aggregations.ts';
import { readObject, readOnlyEntry } from './options.ts';
import type { Translation } from './translation.ts';
import { describeUnsupported } from './unsupported.ts';

const kinds = new Map(Object.entries({ ...fieldAggregations, ...filterAggregations }));
export const translatedAggregations = [...kinds.keys()];

/** An inner aggregation with such a name would replace a property of its bucket. */
const bucketProperties = ['key', 'key_as_string', 'doc_count', 'from', 'to'];

/** A search or an aggregation, which may contain aggregations as either `aggs` or `aggregations`. */
interface Holder {
  readonly aggs?: Json | undefined;
  readonly aggregations?: Json | undefined;
}

interface HolderPlace {
  readonly at: string;
  readonly path: string;
  /** How often its aggregations are sent: once for each clause of each enclosing `filters`. */
  readonly copies: number;
  readonly hasTypedKeys: boolean;
}

export function translateAggregations(
  translation: Translation,
  holder: Holder,
  place: HolderPlace,
): Aggregations {
  const spelling = holder.aggregations === undefined ? 'aggs' : 'aggregations';
  const { [spelling]: given = {} } = holder;
  const allAt = member(place.at, spelling);
  if (holder.aggs !== undefined && holder.aggregations !== undefined)
    translation.fault(allAt, 'must not be combined with aggs; put all aggregations in one of them');
  const all = Object.entries(readObject(translation, given, allAt)).flatMap(([name, each], index) => {
    const at = member(allAt, name);
    if (!translation.admit('aggregations', at, place.copies)) return [];
    if (place.at !== '' && !place.hasTypedKeys && bucketProperties.includes(name))
      translation.fault(at, 'is also the name of a property of buckets; choose another name');
    const translated = translateAggregation(translation, each, { ...place, at });
    return translated === undefined ? [] : [{ ...translated, name, sentName: `a${index}` }];
  });
  const aggs = Object.fromEntries(all.map(({ sentName, sent }) => [sentName, sent]));
  return {
    sent: all.length === 0 ? {} : { aggs: translation.derived(allAt, aggs) },
    sentNames: new Map(all.map(({ name, sentName }) => [name, sentName])),
    read(results = {}) {
      const entries = all.flatMap(({ name, sentName, type, read }) => {
        // There is no result if no shard has answered.
        const result = results[sentName];
        return result === undefined ? [] : [[place.hasTypedKeys ? `${type}#${name}` : name, read(result)]];
      });
      return Object.fromEntries(entries);
    },
  };
}

const oneKind =
  'must have exactly one kind, such as {"terms":{"field":"state"}}, and may have aggs beside it';

function translateAggregation(
  translation: Translation,
  given: Json,
  place: HolderPlace,
): Aggregation | undefined {
  const { aggs, aggregations, ...own } = readObject(translation, given, place.at);
  const unknown = Object.keys(own).find((name) => !kinds.has(name));
  if (unknown !== undefined) {
    translation.fault(member(place.at, unknown), () => describeUnsupported(unknown, translatedAggregations));
    return undefined;
  }
  const entry = readOnlyEntry(translation, own, place.at, oneKind);
  if (entry === undefined) return undefined;
  const [kind, options] = entry;
  const at = member(place.at, kind);
  const translated = kinds.get(kind)?.(translation, options, {
    at,
    path: place.path,
    translateInner: ({ path = place.path, copies = 1 } = {}) =>
      translateAggregations(
        translation,
        { aggs, aggregations },
        { ...place, path, copies: place.copies * copies },
      ),
  });
  return translated && { type: kind, ...translated, sent: translation.derived(at, translated.sent) };
}
