import { expect, test } from 'bun:test';
import { toFastTypos } from './fast-typos.ts';

const withTypos = (query, fields = ['planName']) => ({
  multi_match: { query, fields, fuzziness: 'AUTO', fuzzy_rewrite: 'constant_score' },
});
const twoWords = withTypos('silvre clasic');

test.each(['silvre', 'silvre clasic'])('the fuzzy search for "%s" gets the faster fuzzy_rewrite', (text) => {
  expect(toFastTypos({ query: withTypos(text) }, 1)).toMatchObject({
    query: { multi_match: { fuzzy_rewrite: 'constant_score_boolean' } },
  });
});

test.each([
  ['has no typos', { match_all: {} }],
  ['could exceed its share of the budget', withTypos('silvre clasic', [...'abcdef'])],
  ['would have to wait for a turn', withTypos('gld', [...'abc'])],
  ['has inner hits', { has_child: { type: 'benefit', query: twoWords, inner_hits: {} } }],
])('a search that %s does not get the faster fuzzy_rewrite', (_, query) => {
  expect(toFastTypos({ query }, 1)).toBeUndefined();
});

test('the faster form never makes a search too costly for a small budget', () => {
  expect(toFastTypos({ query: twoWords }, 1, 4_000_000)).toBeUndefined();
});
