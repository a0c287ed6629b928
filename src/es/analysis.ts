import type { IndexSettings } from './client.ts';
import { certainThousandsComma, thousandsComma } from './commas.ts';
import { maxJoined } from './words.ts';

/** The lookarounds of `certainThousandsComma`: its source without the leading comma. */
const afterComma = certainThousandsComma.source.slice(1);

/**
 * How texts become words: without accents, and both joined and separate at hyphens and apostrophes, so that `xray`,
 * `x-ray` and `x ray` find "X-ray". Plurals of English words are also indexed as singulars, and `word-forms/` covers
 * those that the stemmer misses.
 *
 * `joined` is for the search box, and adds consecutive words as one: "BlueCross" and "Blue Cross" both become `blue`,
 * `bluecross` and `cross`.
 */
export const analysis = {
  char_filter: {
    // Replaces a hyphen between letters by an underscore. The tokenizer then keeps the word whole, so that the filter
    // `parts` can index it both split and joined. Java tries a pattern at every character, so this one begins with a
    // single test that rarely passes: whether the character is any dash.
    hyphens: {
      type: 'pattern_replace',
      pattern: '\\p{Pd}(?<=\\p{L}[-\\u2010\\u2011])(?=\\p{L})',
      replacement: '_',
    },
    // Removes combining accents, which are characters of their own.
    accents: { type: 'pattern_replace', pattern: '[\\u0300-\\u036f]+', replacement: '' },
    // Removes combining accents, and also the comma of "2,500", from which `parts` would otherwise make the word 500.
    // The commas of a list such as "10,50,100" stay. One pass over a text is cheaper than two.
    accents_and_thousands: {
      type: 'pattern_replace',
      pattern: `[,\\u0300-\\u036f](?:(?<!,)|${afterComma})`,
      replacement: '',
    },
    // Cuts a sort value to 200 characters, because it must fit into a list's cursor.
    beginning: { type: 'pattern_replace', pattern: '(?s)^(.{200}).+', replacement: '$1' },
    inner_signs: { type: 'pattern_replace', pattern: `['’]|${thousandsComma.source}`, replacement: '' },
    separators: { type: 'pattern_replace', pattern: '[^\\p{L}\\p{M}\\p{N}]+', replacement: ' ' },
    capitals: { type: 'pattern_replace', pattern: '(\\p{Ll})(?=\\p{Lu})', replacement: '$1 ' },
    // Puts an underscore between consecutive numbers, so that `runs` does not join "Gold 3 $0" into 30.
    numbers: { type: 'pattern_replace', pattern: '(?<=\\d) (?=\\d)', replacement: '_ ' },
  },
  filter: {
    parts: {
      type: 'word_delimiter_graph',
      catenate_all: true,
      split_on_case_change: false,
      split_on_numerics: false,
    },
    singular: { type: 'stemmer', language: 'minimal_english' },
    runs: { type: 'shingle', max_shingle_size: maxJoined, token_separator: '' },
  },
  normalizer: {
    alphabetical: {
      type: 'custom',
      char_filter: ['accents', 'beginning'],
      filter: ['lowercase', 'asciifolding'],
    },
  },
  analyzer: {
    default: {
      type: 'custom',
      tokenizer: 'standard',
      char_filter: ['hyphens', 'accents_and_thousands'],
      filter: ['lowercase', 'asciifolding', 'parts', 'keyword_repeat', 'singular', 'remove_duplicates'],
    },
    joined: {
      type: 'custom',
      tokenizer: 'standard',
      char_filter: ['accents', 'inner_signs', 'separators', 'capitals', 'numbers'],
      filter: ['lowercase', 'asciifolding', 'runs'],
    },
    typed: {
      type: 'custom',
      tokenizer: 'standard',
      char_filter: ['accents'],
      filter: ['lowercase', 'asciifolding'],
    },
  },
} satisfies IndexSettings['analysis'];
