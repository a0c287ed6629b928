import type { Query } from '../client.ts';
import { anyOf, isCheapPattern, nameHas, withoutAccents } from './clauses.ts';

/** Maximum length of an id. */
const maxId = 128;

/** Each word that may be the insurer's costs a regular expression. Later words must be in the plan's name. */
const maxIssuerWords = 12;

/**
 * Matches plans by a text from a search box: each of its words begins one in the name of the plan or its insurer, or all
 * is an id.
 */
export function planHas(text: string, org: string | undefined): Query {
  const words = [...new Set(text.split(/\s+/u))].filter((word) => partsOf(word).length > 0);
  let parts = 0;
  const named = words.map((word) => {
    parts += partsOf(word).length;
    return anyOf([nameHas(word, 'planName'), ...(parts <= maxIssuerWords ? [issuerHas(word)] : [])]);
  });
  const id = text.trim();
  return anyOf([
    named.length === 0 ? { match_none: {} } : { bool: { filter: named } },
    id.length > maxId ? { match_none: {} } : hasId(id, org),
  ]);
}

const partsOf = (word: string): readonly string[] => word.match(/[\p{L}\p{N}]+/gu) ?? [];

/** Longer words match by their beginning, to keep the regular expression cheap. */
const maxLetters = { ascii: 40, other: 6 };

/** The insurer is indexed as a whole, because lists also filter and count it. */
function issuerHas(word: string): Query {
  const parts = partsOf(withoutAccents(word).toLowerCase()).map((part) => {
    const letters = [...part]
      .slice(0, /\P{ASCII}/u.test(part) ? maxLetters.other : maxLetters.ascii)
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
  if (!isCheapPattern(id)) {
    const ids = org === undefined ? [id] : [id, `${org}:${id}`];
    const longer = ids.flatMap((each) => [`${each}:`, `${each}-`]).map((planId) => ({ prefix: { planId } }));
    return anyOf([{ terms: { planId: ids } }, ...longer]);
  }
  const owner = org === undefined ? '.*' : literal(org);
  return matches('planId', `(${owner}:)?${literal(id)}((:|-).*)?`);
}

const matches = (field: string, value: string): Query => ({
  regexp: { [field]: { value, case_insensitive: true } },
});

const literal = (text: string) => text.replaceAll(/[^\p{L}\p{N}]/gu, String.raw`\$&`);
