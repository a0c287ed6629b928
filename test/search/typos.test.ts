import { expect, test } from 'bun:test';
import { call } from '../support/planbase.ts';
import { createPlans } from '../support/searchable.ts';
import { makeOrg } from './own-org.ts';
import { searchAs } from './plain-index.ts';

const { plan, object, headers } = await makeOrg();
const search = searchAs(headers);
const word = 'pennyroyal';

const makePlan = (name: string, text: string) =>
  plan(name, {
    planName: `${text} silver`,
    issuer: `The ${text} Group`,
    attributes: { herb: text },
    custom: { herb: text },
    benefits: [{ ...object(`${name}:tea`, 'benefit'), name: text, covered: true }],
  });
// With equal scores, the typo would come first by its ID.
await createPlans([makePlan('close', 'pennyroyol'), makePlan('exact', word)], headers);

const listScores = async (query) =>
  (await search({ query })).hits.hits.map(({ _id, _score }) => [_id.split(':')[1], _score]);
const withTypos = (field: string, query = word) => ({ match: { [field]: { query, fuzziness: 'AUTO' } } });
const fields = ['planName', 'issuer', 'custom.herb', 'attributes.herb', 'benefits.name'];
const queries = [
  ...fields.flatMap((field) => [withTypos(field), { fuzzy: { [field]: word } }]),
  { multi_match: { query: word, fields, fuzziness: 2 } },
];

test.each(queries)('%j ranks the exact word above a typo', async (query) => {
  expect(await listScores(query)).toEqual([
    ['exact', 1],
    ['close', 0.5],
  ]);
});

test('a boost multiplies the mean of the exact and the fuzzy score', async () => {
  const multi_match = { query: `${word} silver`, fields: ['planName^4'], fuzziness: 1 };
  expect(await listScores({ multi_match })).toEqual([
    ['exact', 8],
    ['close', 6],
  ]);
});

test('/v1/search scores a typo like the exact word', async () => {
  const response = await call('POST', '/v1/search', { headers, body: { query: withTypos('planName') } });
  expect((await response.json()).hits).toMatchObject([{ score: 1 }, { score: 1 }]);
});

test.each([
  [{ wildcard: { issuer: 'penny*' } }, 2],
  [{ wildcard: { issuer: { value: 'The penny*al Group' } } }, 1],
  [{ fuzzy: { issuer: 'The pennyroyal Grp' } }, 1],
  [{ wildcard: { 'issuer.keyword': 'penny*' } }, 0],
  [{ fuzzy: { 'issuer.keyword': word } }, 0],
  [{ bool: { should: Array(10).fill({ wildcard: { issuer: 'gro*' } }) } }, 2],
])('%j finds %d plans by their insurer', async (query, count) => {
  expect(await search({ query })).toMatchObject({ warning: null, hits: { total: { value: count } } });
});

/** Each differs from the word in two letters. */
function listSimilarWords(): string[] {
  const letters = [...'abcdefghijklmnopqrstuvwxyz'];
  const pairs = letters.flatMap((first) => letters.map((second) => first + second));
  const all = [...word.slice(1)].flatMap((_, at) =>
    pairs.map((pair) => word.slice(0, at) + pair + word.slice(at + 2)),
  );
  return [...new Set(all)].slice(0, 5_000);
}

test("another organization's 5,000 similar words change no answer", async () => {
  const bodies = [
    ...queries.map((query) => ({ query })),
    { query: withTypos('planName', `${word} silvre`), highlight: { fields: { planName: {} } } },
    { query: withTypos('custom.herb', `${word} silvre`) },
    { query: withTypos('custom.herb', `${word} pennyroyol`), sort: 'custom.herb' },
    { query: withTypos('benefits.name', `${word} silvre`) },
    { post_filter: withTypos('planName', `${word} silvre`) },
    { aggs: { similar: { filter: withTypos('planName', `${word} silvre`) } } },
  ];
  const askAll = () =>
    Array.fromAsync(bodies, async (body) => {
      const { took: _, ...answer } = await search(body);
      expect(answer, JSON.stringify(body)).toMatchObject({ warning: null, hits: { total: { value: 2 } } });
      return answer;
    });
  const before = await askAll();

  const other = await makeOrg();
  const similar = listSimilarWords();
  expect(similar).toHaveLength(5_000);
  const texts = Array.from({ length: 63 }, (_, at) => similar.slice(80 * at, 80 * (at + 1)).join(' '));
  const benefits = texts.map((name, at) => ({ ...other.object(`b${at}`, 'benefit'), name, covered: true }));
  // The words of one plan make only its shard fail, and those of many plans make all shards fail.
  const named = texts.map((planName, at) => other.plan(`p${at}`, { planName }));
  await createPlans([other.plan('all', { custom: { herb: texts }, benefits }), ...named], other.headers);
  expect(await askAll()).toEqual(before);
});
