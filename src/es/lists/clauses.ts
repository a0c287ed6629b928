import type { Query } from '../client.ts';

/** Maximum number of matching service names per plan. */
export const maxHighlights = 3;

/** Matches if one of the clauses does. */
export const anyOf = (clauses: readonly Query[]): Query => {
  return { bool: { should: [...clauses], minimum_should_match: 1 } };
};

/** Matches values of a field within a range, and documents without the field. */
export const inRangeOrAbsent = (field: string, range: object): Query => {
  return anyOf([{ range: { [field]: range } }, { bool: { must_not: [{ exists: { field } }] } }]);
};

/** The most distinct non-ASCII characters in a pattern: enough for a name's accents, but not for a Chinese sentence. */
export const maxNonAscii = 12;

/**
 * Whether Elasticsearch can afford to match the text as a pattern, which ignoring case also needs. It compiles patterns on
 * each shard, without a timeout, and the cost grows with their distinct characters: seconds for 256 Chinese ones.
 */
export const isCheapPattern = (text: string): boolean =>
  new Set(text.match(/\P{ASCII}/gu)).size <= maxNonAscii;

/** Maximum length of a plan type. */
const maxType = 64;

/**
 * Matches plans whose type begins with the text. Ignores leading and trailing spaces, and also case if `isCheapPattern`
 * allows it.
 */
export function typeBeginsWith(text: string): Query {
  const value = text.trim();
  if (value === '' || [...value].length > maxType) return { match_none: {} };
  return { prefix: { planType: { value, case_insensitive: isCheapPattern(value) } } };
}

/** Returns the filter clauses that restrict a search to an organization; none if `org` is undefined. */
export const ofOrg = (org: string | undefined): Query[] => {
  return org === undefined ? [] : [{ term: { _org: org } }];
};

/**
 * Matches an organization's documents that match all clauses. Leaves out benefits that are not covered, so that a list
 * does not find a plan by them.
 */
export const ofListed = (org: string | undefined, ...clauses: readonly Query[]): Query => ({
  bool: { filter: [...ofOrg(org), ...clauses], must_not: [{ term: { covered: false } }] },
});

/**
 * Whether a word is "and" or "of". These need not match, because a name may have `&`, `+`, or nothing in their place.
 */
export const isConnective = (word: string): boolean => /^(?:and|of)$/i.test(word);

/** Matches services, or plans by `planName`, whose name has all of the words. */
export function nameIs(words: string, field = 'name'): Query {
  return { match: { [field]: { query: words, operator: 'and' } } };
}

/** Like `nameIs`, but the last word may be incomplete. */
export function nameHas(text: string, field = 'name'): Query {
  const words = text.split(/\s+/u).filter((word) => /[\p{L}\p{N}]/u.test(word));
  const last = words.pop();
  if (last === undefined) return { match_none: {} };
  // The index's own analyzer would add the singular of an incomplete word, and then match only complete ones.
  const beginning = { query: withoutAccents(last), operator: 'and', analyzer: 'standard' } as const;
  const complete = words.filter((word) => !isConnective(word));
  return {
    bool: {
      must: [
        ...(complete.length === 0 ? [] : [nameIs(complete.join(' '), field)]),
        anyOf([nameIs(last, field), { match_bool_prefix: { [field]: beginning } }]),
      ],
    },
  };
}

export const withoutAccents = (text: string) =>
  text
    .normalize('NFD')
    .replace(/[\u0300-\u036F]/gu, '')
    .normalize('NFC');

export const fold = (text: string): string => withoutAccents(text).toLowerCase();

const highlight = {
  encoder: 'html' as const,
  fields: { name: { number_of_fragments: 0 } },
};

/**
 * Matches parents of documents that match. `ignore_unmapped` is set because another version's empty index may lack the
 * child type until it is rebuilt.
 */
export function hasChild(
  type: string,
  query: Query,
  options: Omit<NonNullable<Query['has_child']>, 'type' | 'query'> = {},
): Query {
  return { has_child: { type, query, ignore_unmapped: true, ...options } };
}

/** Matches plans that cover a benefit of this name, and returns the matching names. */
export function hasBenefitNamed(words: string, org: string | undefined): Query {
  return hasChild(
    'benefit',
    { bool: { filter: [...ofOrg(org), { term: { covered: true } }], must: [nameHas(words)] } },
    { inner_hits: { size: maxHighlights, _source: false, highlight } },
  );
}

/** Matches plans with a service of this name, and returns the matching names. */
export function hasServiceNamed(words: string, org: string | undefined): Query {
  const services = hasChild(
    'linkedService',
    { bool: { filter: ofOrg(org), must: [nameHas(words)] } },
    { inner_hits: { size: 1, _source: false, highlight } },
  );
  return hasChild(
    'linkedPlanService',
    { bool: { filter: ofOrg(org), must: [services] } },
    { inner_hits: { size: maxHighlights, _source: false } },
  );
}
