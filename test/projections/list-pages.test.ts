import { expect, test } from 'bun:test';
import { walk } from '../support/pages.ts';
import { authorize, call } from '../support/planbase.ts';
import { type Plan, planNumber, unique } from '../support/plans.ts';
import { createPlans } from '../support/searchable.ts';

const planType = `listed-${unique()}`;
const plans = Array.from({ length: 25 }, (): Plan => ({ ...planNumber(unique()), planType }));
const [plan = expect.unreachable()] = plans;
const sortedIds = plans.map(({ objectId }) => objectId).sort();
await createPlans(plans);

async function ids(query: string, more: Record<string, string> = {}): Promise<string[]> {
  const path = `/v1/plans?planType=${planType}&${query}`;
  const listed = await walk<{ readonly objectId: string }>(path, more);
  return listed.map(({ objectId }) => objectId);
}

test('lists plans in pages of twenty with links', async () => {
  const first = await call('GET', `/v1/plans?planType=${planType}`);
  const page = (await first.json()) as { items: object[]; cursor: string };
  expect(page.items).toHaveLength(20);
  const second = await call('GET', `/v1/plans?planType=${planType}&cursor=${page.cursor}`);
  const rest = (await second.json()) as object;
  expect(rest).toMatchObject({ items: { length: 5 } });
  expect(rest).not.toHaveProperty('cursor');
  expect(first.headers.get('link')).toMatch(/^<\/v1\/plans\?.*cursor=.+>; rel="next"$/);
  const whole = await call('GET', `/v1/plans?planType=${planType}&limit=25`);
  expect(whole.headers.get('link')).toBeNull();
});

test('lists the indexed properties of the plans that cover a service', async () => {
  const etag = (await call('GET', `/v1/plans/${plan.objectId}`)).headers.get('etag') ?? '';
  const service = plan.linkedPlanServices[1]?.linkedService.objectId ?? '';
  const listed = await call('GET', `/v1/plans?service=${service}`);
  expect(await listed.json()).toEqual({
    items: [
      {
        objectId: plan.objectId,
        _org: 'example.com',
        planType,
        creationDate: plan.creationDate,
        revision: Number(JSON.parse(etag)),
        etag,
      },
    ],
  });
});

test('organizations see only their own plans, and administrators all', async () => {
  const other = await authorize({ org: 'other.example' });
  const scope = 'plans:read plans:admin';
  const admin = await authorize({ scope, org: 'third.example' });
  for (const [by, visible] of [
    [{}, sortedIds],
    [other, []],
    [admin, sortedIds],
  ] as const) {
    expect(await ids('', by)).toEqual([...visible]);
    expect(await ids('org=example.com', by)).toEqual([...visible]);
    expect(await ids('org=other.example', by)).toEqual([]);
  }
});

// The last test, because it changes the list.
test('lists no deleted plans', async () => {
  const removal = await call('DELETE', `/v1/plans/${plan.objectId}`, { headers: { 'if-match': '*' } });
  const after = { 'change-token': removal.headers.get('change-token') ?? '' };
  expect(await ids('', after)).toEqual(sortedIds.filter((id) => id !== plan.objectId));
});
