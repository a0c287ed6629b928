import { expect, test } from 'bun:test';
import { authorize, call } from '../support/planbase.ts';
import { unique } from '../support/plans.ts';
import { createPlans } from '../support/searchable.ts';
import { makeOrg } from './own-org.ts';

test('words of another organization do not displace similar words and completions', async () => {
  const [ours, theirs] = [await makeOrg(), await makeOrg()];
  const typed = `q${unique()}xx`;
  const [twoErrors, completed] = [`${typed.slice(0, -2)}zz`, `${typed}9zzzz`];
  await createPlans(
    [ours.plan('similar', { planName: twoErrors }), ours.plan('completed', { planName: completed })],
    ours.headers,
  );
  const get = async (path: string) => (await call('GET', path, { headers: ours.headers })).json();
  const ask = async () => ({
    similar: (await get(`/v1/suggestions?include=meant&prefix=${typed.slice(0, -1)}y`)).planNames,
    completed: (await get(`/v1/suggestions?include=meant&prefix=${typed}`)).planNames,
    listed: (await get(`/v1/plans?q=${typed}`)).items.map(({ planName }) => planName),
  });
  const expected = { similar: [twoErrors], completed: [completed], listed: [completed] };
  expect(await ask()).toEqual(expected);

  // More than 50 words on each shard that are nearer to what is typed, or come earlier in the alphabet.
  const signs = [...'abcdefghijklmnopqrtuvw012345678'];
  const stem = typed.slice(0, -2);
  const words = signs.flatMap((sign) => [
    `${stem}x${sign}`,
    `${stem}${sign}y`,
    `${typed}0${sign}`,
    `${typed}1${sign}`,
  ]);
  const names = [words.slice(0, 62).join(' '), words.slice(62).join(' ')];
  const plans = Array.from({ length: 40 }, (_, i) => theirs.plan(`p${i}`, { planName: names[i % 2] }));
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
