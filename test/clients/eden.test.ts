import { expect, expectTypeOf, test } from 'bun:test';
import { treaty } from '@elysiajs/eden';
import type { Api } from '../../src/routes/generated/client.ts';
import type { components } from '../../src/routes/generated/types.ts';
import { api, authorize, untilSearchable } from '../support/planbase.ts';
import { planNumber, unique } from '../support/plans.ts';

// `npm run types` reads this file, and checks each `expectTypeOf` and `@ts-expect-error`.
type Schemas = components['schemas'];

const client = treaty<Api>(api, {
  // Otherwise Eden converts texts that look like dates.
  parseDate: false,
  headers: await authorize(),
});

/** A JSON import has no literal types. */
const newPlan = () => planNumber(unique()) as Schemas['Plan'];

test('a client of Eden creates, reads conditionally and deletes a plan', async () => {
  const plan = newPlan();
  const path = client.v1.plans({ objectId: encodeURIComponent(plan.objectId) });

  const created = await client.v1.plans.post(plan);
  expect(created.status).toBe(201);
  expect(created.data).toEqual(plan);
  const etag = created.response.headers.get('etag') ?? '';

  const read = await path.get();
  expectTypeOf(read.data?.planCostShares).toEqualTypeOf<Schemas['MemberCostShare'] | undefined>();
  expect(read.data?.planCostShares.copay).toBe(plan.planCostShares.copay);
  expect((await path.get({ headers: { 'If-None-Match': etag } })).status).toBe(304);

  // @ts-expect-error If-Match is required
  const unconditional = await path.delete();
  expect(unconditional.error?.status === 428 && unconditional.error.value.type).toBe(
    'urn:planbase:problem:precondition-required',
  );
  expect((await path.delete(undefined, { headers: { 'If-Match': etag } })).status).toBe(204);
  const missing = await path.get();
  expect(missing.error?.status === 404 && missing.error.value.title).toBe('Not found');
});

test('a client of Eden searches plans', async () => {
  const planType = `eden-${unique()}`;
  const created = await client.v1.plans.post({ ...newPlan(), planType });
  const token = created.response.headers.get('change-token') ?? '';
  const headers = { headers: { 'Change-Token': token } };
  // The search itself waits only a few seconds for the index, which a busy machine can exceed.
  await untilSearchable(created.data?.objectId ?? '', 120_000);
  const found = await client.v1.search.post({ query: { term: { planType } }, size: 1 }, headers);
  expectTypeOf(found.data).toEqualTypeOf<Schemas['SearchResult'] | null>();
  expect(found.data?.hits.map(({ relation, planId }) => [relation, planId])).toEqual([
    ['plan', created.data?.objectId ?? ''],
  ]);
});

test('a client of Eden has typed queries and errors', async () => {
  const { error } = await client.v1.plans.post({ ...newPlan(), planType: '' });
  if (error?.status !== 422) throw new Error(`the status is ${error?.status}`);
  expectTypeOf(error.value.errors).toEqualTypeOf<Schemas['Problem']['errors']>();
  expect(error.value.errors?.map(({ pointer }) => pointer)).toContain('/planType');

  const rejected = await client.v1.plans.get({ query: { limit: 0 } });
  expect(rejected.error?.status === 400 && rejected.error.value.errors?.[0]?.pointer).toBe('limit');
  // @ts-expect-error a query parameter that the operation does not have
  const unknown = await client.v1.plans.get({ query: { lmit: 1 } });
  expect(unknown.status).toBe(400);
  // @ts-expect-error a body without the required properties
  const incomplete = await client.v1.plans.post({ planType: 'HMO' });
  expect(incomplete.status).toBe(422);
});
