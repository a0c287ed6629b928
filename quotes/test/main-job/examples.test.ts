import { afterAll, expect, test } from 'bun:test';
import { writeExamples } from '../../../cli/examples.ts';
import { api, call, instance, token, until } from '../../../test/support/planbase.ts';
import { unique } from '../../../test/support/plans.ts';

const bearer = await token({ org: `examples-${unique()}.example` });
const headers = { authorization: `Bearer ${bearer}` };
const list = async (path: string) => (await call('GET', path, { headers })).json();

afterAll(async () => {
  for (const { objectId } of (await list('/v1/plans?limit=100')).items)
    await call('DELETE', `/v1/plans/${objectId}`, { headers: { ...headers, 'if-match': '*' } });
});

test('the example plans answer the question of the tour, and are written once', async () => {
  const target = { instance, apiUrl: api, token: bearer, print() {} };
  for (let count = 0; count < 2; count++) await writeExamples(target, new AbortController().signal);
  await until(
    'the examples are searchable',
    60_000,
    async () => (await list('/v1/plans?include=total')).total === 12,
  );
  const { items } = await list('/v1/plans?planYear=2026&county=48201&age=40&metalLevel=Silver&sort=premium');
  expect(items).toMatchObject([
    { planName: 'Cedar Basic Silver', premium: 407.36 },
    { planName: 'Larkspur Silver 3500', premium: 423.53 },
  ]);
});
