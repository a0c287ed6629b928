/** An index of 1.0.0 lacks the fields of `words.ts`. Until it is rebuilt, these clauses find what that version found. */
import type { Query, Search } from '../client.ts';
import { type PageBounds, readHits } from '../pages.ts';
import { splitWords } from '../words.ts';
import { fold, isCheapPattern, nameHas, ofOrg } from './clauses.ts';
import { readValues } from './facets.ts';

/** Each function returns clauses of which at least one must match. */
export interface EarlierIndex {
  hasWord(word: string): Query[];
  hasId(id: string): Query[];
}

/** The maximum number of insurers to read, which is several times as many as the US has. */
const maxIssuers = 2_000;

/** Returns undefined if the index is known to have the fields. Throws like `readHits`. */
export async function readEarlierIndex(
  search: Search,
  org: string | undefined,
  bounds: Omit<PageBounds, 'limit'>,
): Promise<EarlierIndex | undefined> {
  if (search.hasWords) return undefined;
  const { aggregations } = await readHits(
    search,
    { ...bounds, limit: 0 },
    {
      index: search.names.plans,
      query: { bool: { filter: [{ term: { relation: 'plan' } }, ...ofOrg(org)] } },
      aggs: { issuers: { terms: { field: 'issuer', size: maxIssuers } } },
      _source: false,
    },
  );
  const issuers = readValues(aggregations?.['issuers']).map(({ value: name }) => ({
    name,
    words: splitWords(fold(`${name} ${name.replaceAll(/['’]/g, ' ')}`)),
  }));
  return {
    hasWord(word) {
      const beginning = fold(word);
      const found = issuers.filter(({ words }) => words.some((each) => each.startsWith(beginning)));
      return [nameHas(word, 'planName'), { terms: { issuer: found.map(({ name }) => name) } }];
    },
    hasId(id) {
      const owner = org === undefined ? '*' : literal(org);
      return [literal(id), `${owner}:${literal(id)}`]
        .flatMap((whole) => [whole, `${whole}:*`, `${whole}-*`])
        .map((value) => ({ wildcard: { planId: { value, case_insensitive: isCheapPattern(id) } } }));
    },
  };
}

const literal = (text: string) => text.replaceAll(/[*?\\]/g, String.raw`\$&`);
