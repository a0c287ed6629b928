/**
 * Translates `query_string` and `simple_query_string`. Both take plain words with escapes, phrases in quotation marks,
 * or one word with wildcards. Any other `query_string` goes to the parser in `query-syntax.ts`. A `simple_query_string`
 * with an operator is refused, so that the operator is never searched for as a word.
 */

import { member } from '../compiler/compilation.ts';
import { allOf, anyOf, bestOf, nothing } from './combinations.ts';
import { hasWord, matchPattern, matchPhrase, matchWords, type SearchField } from './field-words.ts';
import { ignored } from './ignored-options.ts';
import { readChoice, readOptions } from './options.ts';
import type { TranslateClause } from './place.ts';
import { withoutEscapes } from './query-syntax.ts';
import { translateSyntax } from './syntax-clauses.ts';
import { fitText, readBoost, readWeightedFields, searchEach } from './word-clauses.ts';

interface Language {
  /** Finds the operators in a text without escapes and phrases. */
  readonly operators: RegExp;
  /** Splits plain words into the texts that must each match within one field. */
  readonly split: (text: string) => string[];
  readonly combineFields: typeof anyOf;
  readonly translateOperators?: typeof translateSyntax;
}

export const queryStringClauses: Readonly<Record<string, TranslateClause>> = {
  query_string: inLanguage({
    operators: /[+=><!(){}[\]^"~:/\\]|&&|\|\||(?:^|\s)(?:-|(?:AND|OR|NOT)(?:\s|$))/,
    split: (text) => [text],
    combineFields: bestOf,
    translateOperators: translateSyntax,
  }),
  simple_query_string: inLanguage({
    // This language has only one wildcard: a `*` at the end of a word.
    operators: /[+|()"~?\\]|(?:^|\s)-|\*./s,
    split: (text) => text.match(/(?:\\.|[^\s\\])+/gs)?.filter(hasWord) ?? [],
    combineFields: anyOf,
  }),
};

const supported = ['query', 'fields', 'default_field', 'default_operator', 'boost'] as const;

function inLanguage(language: Language): TranslateClause {
  return (translation, given, place) => {
    const { at } = place;
    const options = readOptions(translation, given, at, supported, ignored.queryString);
    const operator = readChoice(translation, options.default_operator, member(at, 'default_operator'), [
      'or',
      'and',
    ]);
    const boost = readBoost(translation, options.boost, at);
    const fieldsName = options.default_field === undefined ? 'fields' : 'default_field';
    if (options.default_field !== undefined && options.fields !== undefined)
      translation.fault(member(at, 'default_field'), 'must not be combined with fields; list it there');
    if (options.query === '*' && options[fieldsName] === undefined) return { match_all: { boost } };
    if (options.query === '*:*' && language.translateOperators) return { match_all: { boost } };
    const parsed = typeof options.query === 'string' ? parse(options.query, language) : undefined;
    const listFields = () =>
      readWeightedFields(translation, options[fieldsName], { ...place, at: member(at, fieldsName) }, boost);
    if (parsed === undefined && typeof options.query === 'string' && language.translateOperators) {
      const textPlace = { ...place, at: member(at, 'query') };
      return language.translateOperators(options.query, {
        translation,
        place: textPlace,
        operator,
        boost,
        listFields,
      });
    }
    if (parsed === undefined) {
      const forms = 'plain words, phrases in quotation marks, or one word with wildcards';
      translation.fault(
        member(at, 'query'),
        `must be ${forms}; use bool or query_string for operators, or multi_match for any text`,
      );
      return nothing();
    }
    const fields = listFields();
    const { isScored } = place;
    const isTyped = isScored && parsed.search === matchWords;
    const fitting = isTyped
      ? parse(fitText(translation, String(options.query), fields), language)
      : undefined;
    const texts = (fitting ?? parsed).texts.filter((text) => text !== '');
    if (texts.length > 1 && !translation.admit('clauses', at, texts.length)) return nothing();
    const isOneOfSeveral = texts.length > 1 && operator === 'and';
    const clauses = texts.map((query) =>
      language.combineFields(
        searchEach(
          { translation, at, query, operator, isOneOfSeveral, isScored },
          fields,
          parsed.search,
          place,
        ),
      ),
    );
    return operator === 'and' ? allOf(clauses) : anyOf(clauses);
  };
}

/** Returns the texts to search for, and how; undefined if the query has anything that is not supported. */
function parse(query: string, language: Language): { texts: string[]; search: SearchField } | undefined {
  const text = query.trim();
  // Mask the escaped characters, so that none is taken for an operator. All positions stay the same.
  const masked = text.replaceAll(/\\./gs, '__');
  const phrase = /"[^"]*"/g;
  if (masked.replaceAll(phrase, '').trim() === '') {
    const phrases = [...masked.matchAll(phrase)].map(({ index, 0: found }) =>
      text.slice(index + 1, index + found.length - 1),
    );
    return { texts: phrases.map(withoutEscapes), search: matchPhrase };
  }
  if (language.operators.test(masked)) return undefined;
  if (!/[*?]/.test(masked)) return { texts: language.split(text).map(withoutEscapes), search: matchWords };
  return /\s/.test(masked) ? undefined : { texts: [text], search: matchPattern };
}
