import { describe, expect, test } from 'bun:test';
import { toEndpoints } from '../../local/endpoints.ts';
import { findFaults } from '../../local/external.ts';
import { openInstance } from '../../local/instance.ts';
import type { components } from '../../src/routes/generated/types.ts';
import { blockIndex, rejectIndexContent } from '../support/indices.ts';
import { scrape } from '../support/metrics.ts';
import { newPlan, startPlanbase, waitMs, writePoison } from '../support/own-planbase.ts';
import { until } from '../support/planbase.ts';
import { useLetters } from './letters.ts';

type Schemas = components['schemas'];

// Consumers would claim rejected plans, instead of the steps that are tested here.
const planbase = await startPlanbase({ SWEEP_AFTER_MS: '600000' });
const { deadLetters, names, request } = planbase;
/** Changes may be announced twice, so there may be letters of other plans, too. */
const hasLetter = async ({ objectId }: { objectId: string }) =>
  (await deadLetters()).some((letter) => letter.objectId === objectId);

/** Waits until the relay reports this number for the history. */
const untilGauge = (name: string, count: number) =>
  until(`${name} is ${count}`, waitMs, async () => {
    return (await scrape(planbase.roles.relay.url)).value(name, { projection: 'history' }) === count;
  });

// First, while there are no other letters.
describe('dead letters of unreadable messages', () => {
  const { untilStored, read, sendUnreadable } = useLetters(planbase);

  test('an unreadable message is stored byte for byte, and can only be dropped', async () => {
    const bytes = Buffer.from([0x7b, 0xff, 0x00, 0x22]);
    await sendUnreadable('search', bytes);
    await untilStored(1);
    const first = await read((await deadLetters())[0]?.deadLetterId);
    const message = { encoding: 'base64', content: bytes.toString('base64') };
    expect(first).toMatchObject({ queue: 'search', attempts: 1, message });
    expect(first.objectId).toBeUndefined();
    const redriven = await request('POST', `/v1/dead-letters/${first.deadLetterId}/redrive`);
    expect([redriven.status, await redriven.json()]).toMatchObject([
      404,
      { detail: expect.stringContaining('can only be dropped') },
    ]);
    expect(await (await request('POST', '/v1/dead-letter-redrives')).json()).toEqual({ redriving: 0 });
    await sendUnreadable('search', '{"revision":7}');
    await untilStored(2);
    expect((await deadLetters())[1]?.reason).toContain('/revision');
  });

  test('lists pages of dead letters, optionally of one queue', async () => {
    for (const number of [1, 2, 3]) {
      await sendUnreadable('search', `odd ${number}`);
      await untilStored(number);
    }
    const toIds = (letters: readonly Schemas['DeadLetterSummary'][]) =>
      letters.map(({ deadLetterId }) => deadLetterId);
    const ids = toIds(await deadLetters());
    expect(toIds(await deadLetters('queue=search'))).toEqual(ids);
    expect(await deadLetters('queue=history')).toEqual([]);
    const page = await request('GET', '/v1/dead-letters?limit=2');
    expect(toIds(((await page.json()) as Schemas['DeadLetterPage']).items)).toEqual(ids.slice(0, 2));
    const next = /<(.+)>; rel="next"/.exec(page.headers.get('link') ?? '')?.[1] ?? '';
    const rest = await request('GET', next);
    expect(toIds(((await rest.json()) as Schemas['DeadLetterPage']).items)).toEqual(ids.slice(2));
    expect(rest.headers.get('link')).toBeNull();
    const cursor = new URL(next, 'http://localhost').searchParams.get('cursor');
    expect((await request('GET', `/v1/dead-letters?queue=search&cursor=${cursor}`)).status).toBe(400);

    const id = '0'.repeat(32);
    for (const [method, path] of [
      ['GET', id],
      ['DELETE', id],
      ['POST', `${id}/redrive`],
    ] as const) {
      expect((await request(method, `/v1/dead-letters/${path}`)).status).toBe(404);
    }
  });
});

test('a rejected plan becomes a dead letter and blocks no others of its message', async () => {
  const { relay } = planbase.roles;
  relay.signal('SIGSTOP');
  const [before, bad, after] = [newPlan(), await writePoison(planbase), newPlan()];
  for (const plan of [before, after]) expect((await planbase.create(plan)).status).toBe(201);
  // The relay announces the last two together, because both were waiting.
  relay.signal('SIGCONT');
  for (const plan of [before, after]) await planbase.untilState(plan, 'searchable');
  await planbase.untilState(bad, 'failed');
  await until('there is a dead letter', waitMs, async () => (await deadLetters()).length > 0);
  const [letter] = await deadLetters();
  expect(letter).toMatchObject({ objectId: bad.objectId, queue: 'search', state: 'kept', attempts: 4 });
  // All delays are between the first and the last attempt.
  expect(Date.parse(letter?.lastAt ?? '') - Date.parse(letter?.firstAt ?? '')).toBeGreaterThanOrEqual(600);
  expect(letter?.reason).toMatch(
    /^(mapper|document)_parsing_exception: .*failed to parse field \[creationDate\]/,
  );
  expect(letter?.reason).not.toContain(bad.creationDate);
  const path = `/v1/plans/${bad.objectId}`;
  expect((await request('DELETE', path, undefined, { 'if-match': '*' })).status).toBe(204);
  expect((await request('DELETE', `/v1/dead-letters/${letter?.deadLetterId}`)).status).toBe(204);
});

test('a redriven plan becomes searchable when the index accepts it', async () => {
  const accept = await rejectIndexContent(await planbase.index());
  const plan = newPlan();
  const created = await planbase.create(plan, { prefer: 'wait=30' });
  expect(created.headers.get('indexing-state')).toBe('failed');
  await until('there is a dead letter', waitMs, () => hasLetter(plan));
  await accept();
  expect((await request('POST', '/v1/dead-letter-redrives')).status).toBe(202);
  await planbase.untilState(plan, 'searchable');
  await planbase.expectProjected([plan]);
  await until('there is no dead letter', waitMs, async () => !(await hasLetter(plan)));
});

test('a revision that the history has rejected is stored after a redrive', async () => {
  const accept = await rejectIndexContent(names.history);
  const plan = newPlan();
  const created = await planbase.create(plan);
  await until('there is a dead letter', waitMs, () => hasLetter(plan));
  expect(await deadLetters('queue=history')).toMatchObject([{ objectId: plan.objectId, attempts: 1 }]);
  expect((await planbase.pipeline()).history).toEqual({ pending: 0, failed: 1 });
  await untilGauge('planbase_failed', 1);
  await accept();
  // This leaves the letters of the other queue.
  await request('POST', '/v1/dead-letter-redrives?queue=search');
  const [letter] = await deadLetters('queue=history');
  const redriven = await request('POST', `/v1/dead-letters/${letter?.deadLetterId}/redrive`);
  const revision = Number(created.headers.get('change-token'));
  expect([redriven.status, await redriven.json()]).toMatchObject([202, { state: 'redriving', revision }]);
  await planbase.expectProjected([plan]);
  await until('there is no dead letter', waitMs, async () => !(await hasLetter(plan)));
});

test('a revision stays pending while the history takes no writes', async () => {
  const unblock = await blockIndex(names.history);
  const plan = newPlan();
  await planbase.create(plan);
  await until('the history consumer has tried to write it', waitMs, async () =>
    planbase.roles['history-consumer'].log().some(({ msg }) => msg === 'paused'),
  );
  expect((await planbase.pipeline()).history).toMatchObject({ pending: 1, oldestAt: expect.any(String) });
  await untilGauge('planbase_pending', 1);
  const isPaused = async () =>
    (await planbase.pipeline()).pauses.some(({ part }) => part === 'history-consumer');
  await until('the pause is reported', waitMs, isPaused);
  await unblock();
  await planbase.expectProjected([plan]);
  await until('the pause is no longer reported', waitMs, async () => !(await isPaused()));
});

test('./dev up takes an external broker that accepts the user', async () => {
  const url = new URL(process.env['RABBITMQ_URL'] ?? '');
  const look = () => findFaults(toEndpoints(openInstance('dev', {}), { RABBITMQ_URL: url.href }), 'rabbitmq');
  expect(await look()).toEqual([undefined]);
  url.password = 'wrong';
  expect(await look()).toEqual([expect.stringContaining('ACCESS_REFUSED')]);
});
