/** Translates `include` and `exclude` of a `terms` aggregation. No client's regular expression reaches the index. */
import type { Json, JsonObject } from '../../lib/json/value.ts';
import { member } from '../compiler/compilation.ts';
import { toValue } from '../compiler/spellings.ts';
import type { Field } from './fields.ts';
import type { Translation } from './translation.ts';

/**
 * Matches the regular expression that Searchkit sends for a search within a facet, such as `[lL][aA].*` for "la".
 * Searchkit escapes some punctuation, and starts a longer text with `([a-zA-Z]+ )+?` to allow words before it.
 */
const searchkitPattern =
  /^(\(\[a-zA-Z\]\+ \)\+\?)?((?:\[[a-z][A-Z]\]|\\[^a-zA-Z\d]|[^a-z[\]{}()*+?.\\|])+)\.\*$/;

/** Returns what a shopper has typed into the search box of a facet; undefined for any other pattern. */
function readBeginning(pattern: string): JsonObject | undefined {
  const [, words, typed] = searchkitPattern.exec(pattern) ?? [];
  const parts = [...(typed ?? '').matchAll(/\[(.)(.)\]|\\?(.)/gs)];
  if (parts.length === 0 || parts.some(([, lower, upper]) => lower !== upper?.toLowerCase()))
    return undefined;
  const text = parts.map(([, letter, , other]) => letter ?? other).join('');
  return { text: text.toWellFormed(), mayFollowWords: words !== undefined };
}

export function translateChosenValues(
  translation: Translation,
  name: 'include' | 'exclude',
  given: Json | undefined,
  { field, at: termsAt }: { readonly field: Field; readonly at: string },
): JsonObject {
  if (given === undefined) return {};
  if (Array.isArray(given))
    return name === 'exclude' && given.length === 0
      ? {}
      : { [name]: given.map((value) => toValue(value, field.type)) };
  const at = member(termsAt, name);
  const hasTexts = field.type === 'keyword' || field.type === 'any';
  const beginning = name === 'include' && hasTexts && typeof given === 'string' && readBeginning(given);
  if (beginning) return { beginning: translation.derived(at, beginning) };
  translation.fault(
    at,
    'must be a list of values; the only pattern is the beginning of a text in include, written as in [lL][aA].*',
  );
  return {};
}
