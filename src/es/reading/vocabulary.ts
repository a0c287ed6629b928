import type { Query, Search } from '../client.ts';
import { anyOf, nameIs, ofListed } from '../lists/clauses.ts';
import { countValues, readValues } from '../lists/facets.ts';
import { hasWholeId, hasWholeName } from '../lists/plan-names.ts';
import { type PageBounds, readHits } from '../pages.ts';
import { beginsHiosId } from '../words.ts';
import { emptyWords } from './everyday-words.ts';
import { factAttributes } from './facts.ts';
import { listedFilters, maxWords, toWords, type Vocabulary } from './phrase.ts';
import { listPairs } from './unread.ts';

/** More names than most insurers have in a state. */
const maxNearest = 50;

/** Asks one organization's plans, in one search, what a reading needs to know. Throws like `readHits`. */
export async function findVocabulary(
  search: Search,
  text: string,
  org: string | undefined,
  bounds: Omit<PageBounds, 'limit'>,
): Promise<Vocabulary> {
  const allWords = toWords(text).slice(0, maxWords);
  const pairs = listPairs(allWords);
  const words = allWords.filter(({ key }) => !emptyWords.has(key));
  const typed = words.map((word) => word.typed);
  const questions = [
    anyOf([hasWholeId(text), hasWholeName(text)]),
    ...typed.map(isInName),
    ...factAttributes.map((attributes) => ({ term: { attributes } })),
    ...pairs.map((name) => ({ match_phrase: { name } })),
  ];
  const { items, aggregations = {} } = await readHits<{ planName?: string; issuer?: string }>(
    search,
    { ...bounds, limit: maxNearest },
    {
      index: search.names.plans,
      query: {
        bool: {
          filter: [
            ofListed(org, anyOf([{ term: { relation: 'plan' } }, { match: { name: typed.join(' ') } }])),
          ],
          should: words.map(({ key }) => ({
            constant_score: { filter: anyOf([nameIs(key, 'words'), nameIs(key, 'planName')]) },
          })),
        },
      },
      collapse: { field: 'planName.keyword' },
      sort: ['_score', { objectId: 'asc' }],
      aggs: { ...countValues(listedFilters), answers: { filters: { filters: questions } } },
      _source: ['planName', 'issuer'],
    },
  );
  // The documented shape for a list of filters.
  const answers = aggregations['answers'] as
    | { readonly buckets: readonly { doc_count: number }[] }
    | undefined;
  const [isWhole = false, ...found] = answers?.buckets.map(({ doc_count: count }) => count > 0) ?? [];
  const listValues = (facet: string) => readValues(aggregations[facet]).map(({ value }) => value);
  return {
    isWhole,
    known: new Set(typed.filter((_, at) => found[at])),
    knownPairs: new Set(pairs.filter((_, at) => found[typed.length + factAttributes.length + at])),
    nearest: items.map(({ _source: plan }) => ({ planName: '', issuer: '', ...plan })),
    values: {
      ...Object.fromEntries(listedFilters.map((facet) => [facet, listValues(facet)])),
      attribute: factAttributes.filter((_, at) => found[typed.length + at]),
    },
  };
}

const isInName = (word: string): Query =>
  anyOf([nameIs(word, 'planName'), nameIs(word), ...(beginsHiosId(word) ? [{ prefix: { ids: word } }] : [])]);
