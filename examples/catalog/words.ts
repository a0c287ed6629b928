/** Turns a typed text into a query. With Searchkit's own query, one matching word would be enough. */
import type { ElasticsearchQuery } from 'searchkit';

/** Each word is compared with each field. This many comparisons leave room for filters within Planbase's limits. */
const maxComparisons = 48;

/** Keeps "Fisher's" and "2,500" whole, and skips signs such as "&", which no plan would match. */
const wordPattern = /[\p{L}\p{N}](?:[\p{L}\p{N}\p{M}]|['’._](?=[\p{L}\p{N}])|(?<=\d),(?=\d))*/gu;

/** Each word must match one of the fields. The last word can be unfinished. */
export function matchEveryWord(text: string, fields: string[]): ElasticsearchQuery {
  const maxWords = Math.max(1, Math.floor(maxComparisons / fields.length));
  const words = (text.match(wordPattern) ?? [text]).slice(0, maxWords);
  const must = words.map((query, index): ElasticsearchQuery => {
    // "EPO" is not a typo of "PPO", nor "1500" of "2500".
    const fuzziness = query.length < 4 || /\d/.test(query) ? 0 : 'AUTO:4,8';
    const match = { query, fields, operator: 'and' } as const;
    const whole = { multi_match: { ...match, fuzziness } };
    if (index < words.length - 1) return whole;
    return { bool: { should: [whole, { multi_match: { ...match, type: 'bool_prefix' } }] } };
  });
  // The phrase ranks an exact name first, and finds values that match only as a whole, such as "Expanded Bronze".
  return { bool: { should: [{ bool: { must } }, { multi_match: { query: text, fields, type: 'phrase' } }] } };
}
