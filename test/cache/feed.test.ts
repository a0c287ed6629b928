import { expect, test } from 'bun:test';
import type { Change, Events } from '../support/events.ts';
import { authorize, call } from '../support/planbase.ts';
import { type Plan, planNumber, unique } from '../support/plans.ts';
import { readRevisions, startFeed } from './feed.ts';
import { create, remove, replace } from './plans.ts';

const { head, here, lastPage, listen, page, redis, revisionsAfter, there, write } = await startFeed();

test('a change has its operation, its author and the resulting plan', async () => {
  const since = await head();
  const written = await create(here.url);
  const replaced = await replace(here.url, written, 'replaced');
  const removed = await remove(here.url, replaced);
  const { items } = await lastPage(there.url, since);
  const item = (operation: string, position: string, plan: Plan | null) => ({
    operation,
    position,
    revision: Number(position),
    plan,
    objectId: written.plan.objectId,
    _org: 'example.com',
    actor: 'developer',
    at: expect.any(String),
    ...(plan && { etag: `"${position}"` }),
  });
  expect(items as unknown[]).toEqual([
    item('create', written.revision, written.plan),
    item('replace', replaced.revision, replaced.plan),
    item('delete', removed, null),
  ]);
  for (const { at } of items) expect(Date.parse(at)).toBeWithin(performance.timeOrigin, Date.now() + 1_000);
});

test('all pages together have every change once', async () => {
  const since = await head();
  const newest = await write(5);
  const found: number[] = [];
  for (let path = `/v1/changes?since=${since}&limit=7`; ;) {
    const { items, next, position } = await page(there.url, path);
    found.push(...items.map(({ revision }) => revision));
    expect(items.length).toBeLessThanOrEqual(7);
    expect(position).toBe(found.at(-1) ?? since);
    expect(next).toBe(`/v1/changes?since=${position}&limit=7`);
    if (items.length === 0 && position === newest) break;
    path = next;
  }
  expect(found).toEqual(await revisionsAfter(since));
});

/** Reads changes up to the first one of this plan. */
async function changesUntilPlan(events: Events, plan: string): Promise<Change[]> {
  const found: Change[] = [];
  while (found.at(-1)?.objectId !== plan) {
    const event = await events.next();
    if (event?.event !== 'change') throw new Error(`not a change: ${JSON.stringify(event)}`);
    // `Change` in the contract.
    found.push(JSON.parse(event.data) as Change);
    expect(event.id).toBe(`${found.at(-1)?.revision}`);
  }
  return found;
}

test('event streams of all processes have every change once and in order', async () => {
  const since = await head();
  const last = planNumber(unique());
  const listeners = await Promise.all([
    ...[here, there].map(({ url }) => listen(url, since)),
    // A client that reconnects sends both.
    listen(there.url, 0, { 'last-event-id': `${since}` }),
  ]);
  const reading = listeners.map((events) => changesUntilPlan(events, last.objectId));
  await write(30);
  await create(here.url, last);
  const expected = await revisionsAfter(since);
  for (const found of await Promise.all(reading)) expect(readRevisions(found)).toEqual(expected);
  // A page may have more changes than one read of Redis.
  const { items } = await page(here.url, `/v1/changes?since=${since}&limit=140`);
  expect(readRevisions(items)).toEqual(expected.slice(0, 140));
  console.log(`${expected.length} changes, to each of ${listeners.length} listeners`);
});

test('a change of another organization is not sent, but advances the position', async () => {
  const since = await head();
  const others = await authorize({ org: 'other.example' });
  const events = await listen(here.url, since, others);
  await create(there.url);
  const { position } = await page(there.url, `/v1/changes?since=${since}`, others);
  expect(position).toBe(await head());
  let event = await events.next('quiet');
  while (event !== undefined && event.id !== `${position}`) event = await events.next('quiet');
  expect(event).toEqual({ id: `${position}`, event: undefined, data: '' });

  const body = JSON.parse(JSON.stringify(planNumber(unique())).replaceAll('example.com', 'other.example'));
  expect((await call('POST', '/v1/plans', { base: here.url, body, headers: others })).status).toBe(201);
  const [change] = await events.changesUntil(await head());
  expect(change?._org).toBe('other.example');
  expect((await page(here.url, `/v1/changes?since=${since}`, others)).items).toHaveLength(1);
});

test.each(['9007199254740991', 'v2.opaque~', '1e3'])('the invalid position %s is 400', async (position) => {
  for (const accept of ['application/json', 'text/event-stream']) {
    const read = (query: string, headers = {}) =>
      call('GET', `/v1/changes${query}`, { base: here.url, headers: { accept, ...headers } });
    expect((await read(`?since=${position}`)).status).toBe(400);
    expect((await read('', { 'last-event-id': position })).status).toBe(400);
  }
});

test('a position before the stream is 410, or a resync event', async () => {
  const since = await head();
  const { revision } = await create(here.url);
  await write(20);
  await redis.store.redis.xtrim('{planbase}:changes', 'MAXLEN', 3);
  const trimmed = await call('GET', `/v1/changes?since=${revision}`, { base: here.url });
  expect(trimmed.status).toBe(410);
  expect(await trimmed.json()).toMatchObject({ type: 'urn:planbase:problem:too-old' });
  expect((await call('GET', '/v1/changes', { base: there.url })).status).toBe(410);

  const events = await listen(there.url, since);
  const event = await events.next();
  expect(event?.event).toBe('resync');
  const { since: oldest } = JSON.parse(event?.data ?? '') as { since: string };
  expect(await events.next()).toBeUndefined();
  const { items } = await lastPage(there.url, oldest);
  expect(readRevisions(items)).toEqual(await revisionsAfter(0));
  expect(items).toHaveLength(3);
});
