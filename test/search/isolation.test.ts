import { expect, test } from 'bun:test';
import { authorize, call } from '../support/planbase.ts';
import { createPlans } from '../support/searchable.ts';
import { makeOrg } from './own-org.ts';

test('words of another organization do not displace similar words and completions', async () => {
  const [ours, theirs] = [await makeOrg(), await makeOrg()];
  const [twoErrors, completed] = ['quillwozz', 'quillwortzzzz'];
  await createPlans(
    [
      ours.plan('similar', { planName: twoErrors, attributes: { tier: 'ours' } }),
      ours.plan('completed', { planName: completed }),
    ],
    ours.headers,
  );
  const { headers } = ours;
  const get = async (path: string) => (await call('GET', path, { headers })).json();
  const search = async (body: object) => (await call('POST', '/v1/search', { headers, body })).json();
  const find = async (query: object) =>
    (await search({ query })).hits.map(({ source, score }) => [source.planName, score]);
  const ask = async () => ({
    similar: (await get('/v1/suggestions?include=meant&prefix=quillwory')).planNames,
    completed: (await get('/v1/suggestions?include=meant&prefix=quillwort')).planNames,
    listed: (await get('/v1/plans?q=quillwort')).items.map(({ planName }) => planName),
    meant: (await get('/v1/plans?include=meant&q=quillwory')).meant,
    fuzzy: await find({ fuzzy: { planName: 'quillwory' } }),
    match: await find({ match: { planName: { query: 'Quillwors', fuzziness: 'AUTO' } } }),
    wildcard: await find({ wildcard: { planName: 'quillwor*' } }),
    tiers: (await search({ aggs: { a: { terms: { field: 'attributes.tier' } } } })).aggregations.a,
  });
  const expected = {
    similar: [twoErrors],
    completed: [completed],
    listed: [completed],
    meant: twoErrors,
    fuzzy: [[twoErrors, 1]],
    match: [[twoErrors, 1]],
    wildcard: [[completed, 1]],
    tiers: { buckets: [{ key: 'ours', docCount: 1 }], otherDocCount: 0 },
  };
  expect(await ask()).toEqual(expected);

  // 2,704 words, many of which are nearer to what is typed, or come earlier in the alphabet.
  const letters = [...'abcdefghijklmnopqrstuvwxyz'];
  const names = ['quillwo', 'quillwor', 'quillwort', 'quillwory'].flatMap((stem) =>
    letters.map((first) => letters.map((second) => stem + first + second).join(' ')),
  );
  const plans = Array.from({ length: names.length / 2 }, (_, i) =>
    theirs.plan(`p${i}`, {
      planName: names.slice(2 * i, 2 * i + 2).join(' '),
      attributes: { tier: 'theirs' },
    }),
  );
  await createPlans(plans, theirs.headers);
  expect(await ask()).toEqual(expected);
});

test('a caller who sees all organizations finds one parent, whatever is nested in it', async () => {
  const { org, plan, headers } = await makeOrg();
  const premiums = [1, 2].map((ratingArea) => ({ ratingArea, counties: ['01001'], prices: { 0: 300 } }));
  const parent = plan('p', { premiums });
  await createPlans([parent], headers);
  const join = { has_parent: { parent_type: 'plan', query: { match_all: {} }, inner_hits: {} } };
  const answer = await call('POST', '/v1/search', {
    headers: await authorize({ org, scope: 'plans:read plans:admin' }),
    body: { query: { bool: { filter: [{ term: { planId: parent.objectId } }, join] } } },
  });
  expect((await answer.json()).hits).toMatchObject([
    { innerHits: { plan: { total: { value: 1 }, hits: [{ objectId: parent.objectId, _org: org }] } } },
  ]);
});
