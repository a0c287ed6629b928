import type { Json, JsonObject } from '../../lib/json/value.ts';
import { member } from '../compiler/compilation.ts';
import { maxNameLength } from './body-size.ts';
import { translateHighlight } from './highlights.ts';
import { ignored } from './ignored-options.ts';
import { readOptions } from './options.ts';
import type { Place } from './place.ts';
import { translateSort } from './sort.ts';
import { translateSource } from './source.ts';
import type { Translation } from './translation.ts';

const supported = ['name', 'size', 'sort', '_source', 'highlight'] as const;

/** Asks the index only which objects matched, because their content comes from the stored plan. */
export function translateInnerHits(
  translation: Translation,
  given: Json,
  { at, path, innerHits }: Place,
): JsonObject {
  if (innerHits === undefined) {
    translation.fault(at, 'is allowed only in query; move this nested there, or leave out inner_hits');
    return {};
  }
  const options = readOptions(translation, given, at, supported, ignored.innerHits);
  const { name = path, size } = options;
  if (typeof name !== 'string' || name.length > maxNameLength) {
    translation.fault(member(at, 'name'), `must be a text of at most ${maxNameLength} characters`);
    return {};
  }
  if (innerHits.values().some((other) => other.name === name))
    translation.fault(at, 'needs a name that no other inner_hits has');
  const sort = translateSort(translation, options.sort, { at: member(at, 'sort'), path });
  const selection = translateSource(translation, options._source, member(at, '_source'));
  // The client's name may be any text, but the search compiler allows only plain names. So send a generated name.
  const sentName = `inner${innerHits.size}`;
  innerHits.set(sentName, { name, path, selection, sort });
  return {
    name: sentName,
    _source: false,
    ...(size !== undefined && { size }),
    ...sort.sent,
    ...translateHighlight(translation, options.highlight, member(at, 'highlight'), path),
  };
}
