import type { Query } from '../client.ts';
import { anyOf, nameHas, withoutAccents } from './clauses.ts';

/** Maximum length of an id. */
const maxId = 128;

/**
 * Matches plans by a text from a search box: each of its words begins one in the name of the plan or its insurer, or all
 * is an id.
 */
export function planHas(text: string, org: string | undefined): Query {
  const words = [...new Set(text.split(/\s+/u))].filter((word) => partsOf(word).length > 0);
  const named = words.map((word) => anyOf([nameHas(word, 'planName'), issuerHas(word)]));
  const id = text.trim();
  return anyOf([
    named.length === 0 ? { match_none: {} } : { bool: { filter: named } },
    id.length > maxId ? { match_none: {} } : hasId(id, org),
  ]);
}

const partsOf = (word: string): readonly string[] => word.match(/[\p{L}\p{N}]+/gu) ?? [];

/** Longer words match by their beginning: Elasticsearch limits the length of a regular expression. */
const maxLetters = 40;

/** The insurer is indexed as a whole, because lists also filter and count it. */
function issuerHas(word: string): Query {
  const parts = partsOf(withoutAccents(word).toLowerCase()).map((part) => {
    const letters = [...part]
      .slice(0, maxLetters)
      .map((letter) => `[${letter}${accented.get(letter)?.join('') ?? ''}]`);
    return matches('issuer', `(.*[^a-zA-Z0-9À-ÿ])?${letters.join('')}.*`);
  });
  return { bool: { filter: parts } };
}

/** The letters of Western European languages with accents, by those without. */
const accented = Map.groupBy(
  Array.from({ length: 64 }, (_, index) => String.fromCodePoint(0xc0 + index)),
  (letter) => letter.normalize('NFD').charAt(0).toLowerCase(),
);

/** The id of an imported plan is that of its source between organisation and year, and that of CMS ends with a variant. */
function hasId(id: string, org: string | undefined): Query {
  const owner = org === undefined ? '.*' : literal(org);
  return matches('planId', `(${owner}:)?${literal(id)}((:|-).*)?`);
}

const matches = (field: string, value: string): Query => ({
  regexp: { [field]: { value, case_insensitive: true } },
});

const literal = (text: string) => text.replaceAll(/[^\p{L}\p{N}]/gu, String.raw`\$&`);
