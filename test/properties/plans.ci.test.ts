import { expect, test } from 'bun:test';
import fc from 'fast-check';
import { toPlanPath } from '../../files/writes/send.ts';
import { type Answer, call } from '../../local/api.ts';
import { canonical } from '../../src/lib/json/canonical.ts';
import { compareHistory, type Recorded } from '../../workshop/journal/history.ts';
import { readStored } from '../../workshop/journal/plans.ts';
import type { Write } from '../../workshop/journal/write.ts';
import { token as newToken } from '../support/planbase.ts';
import { planNumber } from '../support/plans.ts';
import { startRedis } from '../support/redis.ts';
import { startApi } from '../support/role.ts';
import { readStream } from '../support/store.ts';
import { type Event, type MakeBody, predict, readType, type Step, type World } from './model.ts';

/*
 * Concurrent clients of several API processes behave like a single map. The successful writes, in the order of their
 * revisions, match the model, and every other response is correct for some moment between the request and the
 * response.
 */
const token = await newToken();
const redis = await startRedis();
const apis = await Promise.all([1, 2, 3].map(() => startApi({ REDIS_URL: redis.url })));

const step: fc.Arbitrary<Step> = fc.record({
  kind: fc.constantFrom('create', 'replace', 'patch', 'delete', 'read'),
  plan: fc.nat({ max: 2 }),
  value: fc.nat({ max: 3 }),
  condition: fc.constantFrom('seen', 'seen', 'old', 'any', 'none', 'new'),
});
const clients = fc.array(fc.array(step, { minLength: 1, maxLength: 10 }), { minLength: 1, maxLength: 4 });

const mediaTypes = ['application/json', 'application/merge-patch+json', 'application/json-patch+json'];

/** A set of plans with unique ids, and all requests for them. */
class Run {
  readonly events: Event[] = [];
  readonly #id = crypto.randomUUID().slice(0, 8);
  readonly #seen = new Map<number, string>();
  /** The highest revision that a client has received. */
  #known = 0;

  readonly toId = (number: number): string => this.makeBody(number, 0).objectId;

  readonly makeBody: MakeBody = (number, value) => {
    const body = planNumber(`${this.#id}-${number}`);
    const shared = value % 2 === 1 ? { objectId: `shared-${this.#id}` } : {};
    return { ...body, planType: readType(value), planCostShares: { ...body.planCostShares, ...shared } };
  };

  async client(steps: readonly Step[], url: string): Promise<void> {
    for (const each of steps) await this.#request(each, url);
  }

  async #request(step: Step, url: string): Promise<void> {
    const condition = this.#toCondition(step);
    const headers = {
      // A read through any process must include all revisions that clients have received.
      ...(step.kind === 'read' && { 'change-token': String(this.#known) }),
      ...(condition === 'new' && { 'if-none-match': '*' }),
      ...(condition !== undefined && condition !== 'new' && { 'if-match': condition }),
    };
    const startMs = performance.now();
    const { status, revision, text } = await this.#send(step, headers, url);
    const endMs = performance.now();
    if (status < 300 && revision !== undefined) {
      this.#known = Math.max(this.#known, revision);
      this.#seen.set(step.plan, `"${revision}"`);
    }
    const body = text === '' ? undefined : JSON.parse(text);
    this.events.push({ step, condition, startMs, endMs, status, revision, body });
  }

  #send(step: Step, headers: Record<string, string>, url: string): Promise<Answer> {
    const api = { url, token };
    const path = toPlanPath(this.toId(step.plan));
    switch (step.kind) {
      case 'create':
        return call(api, 'POST', '/v1/plans', { body: this.makeBody(step.plan, step.value), headers });
      case 'replace':
        return call(api, 'PUT', path, { body: this.makeBody(step.plan, step.value), headers });
      case 'patch': {
        const planType = readType(step.value);
        const type = mediaTypes[step.value % 3] ?? '';
        const isJsonPatch = type === 'application/json-patch+json';
        const body = isJsonPatch ? [{ op: 'replace', path: '/planType', value: planType }] : { planType };
        return call(api, 'PATCH', path, { body, headers: { ...headers, 'content-type': type } });
      }
      case 'delete':
        return call(api, 'DELETE', path, { headers });
      case 'read':
        return call(api, 'GET', path, { headers });
    }
  }

  #toCondition({ kind, condition, plan }: Step): string | undefined {
    if (kind === 'create' || kind === 'read' || condition === 'none') return undefined;
    if (condition === 'new') return 'new';
    if (condition === 'any') return '*';
    return (condition === 'seen' && this.#seen.get(plan)) || '"1"';
  }
}

const isWrite = ({ step, status }: Event): boolean => step.kind !== 'read' && status < 300;

/** Whether the response to a write is correct in this world. */
function isCorrect(world: World, write: Event, makeBody: MakeBody): boolean {
  const { status, body } = predict(world, write, makeBody);
  return write.status === status && (body === undefined || canonical(write.body) === canonical(body));
}

/** A successful write and the world after it. */
interface Written {
  readonly revision: number;
  readonly world: World;
  readonly startMs: number;
  /** Undefined for the empty world before the first write. */
  readonly write?: Write;
}

/** Returns all writes with their worlds, by revision, after the empty world. Fails if a write is incorrect. */
function replay(run: Run): Written[] {
  const worlds: Written[] = [{ revision: 0, world: new Map(), startMs: Number.NEGATIVE_INFINITY }];
  const byRevision = Map.groupBy(run.events.filter(isWrite), ({ revision = 0 }) => revision);
  for (const [revision, writes] of [...byRevision].sort(([a], [b]) => a - b)) {
    const last = worlds.at(-1);
    if (last === undefined) throw new Error('there is no world');
    // A write without a change has the revision of the existing plan and is checked like a read. Its response may come
    // before that of the write with this revision.
    const possible = writes.filter((each) => isCorrect(last.world, each, run.makeBody));
    // One with the former entity tag would have been refused afterwards.
    const event = possible.find(({ condition }) => condition !== '*') ?? possible[0] ?? writes[0];
    if (event === undefined || event.step.kind === 'read') continue;
    const { status, body } = predict(last.world, event, run.makeBody);
    expect({ event, status: event.status }).toEqual({ event, status });
    if (event.status !== 204) expect(event.body).toEqual(body);
    const { plan, kind } = event.step;
    const world = new Map(last.world);
    if (body === undefined) world.delete(plan);
    else world.set(plan, { revision, body });
    const write: Write = {
      plan: run.toId(plan),
      operation: status === 201 ? 'create' : kind,
      text: body === undefined ? null : canonical(body),
      revision,
    };
    worlds.push({ revision, world, startMs: event.startMs, write });
  }
  return worlds;
}

/** Checks all responses. Returns the successful writes. */
function checkEvents(run: Run): Write[] {
  const worlds = replay(run);
  const writes = run.events.filter(isWrite);
  for (const event of run.events) {
    const before = writes.filter(({ endMs }) => endMs < event.startMs).map(({ revision }) => revision ?? 0);
    const min = Math.max(0, ...before);
    // The revision of a write must be higher than all that were received before it began.
    const wrote = worlds.some(
      ({ revision, startMs }) => revision === event.revision && startMs === event.startMs,
    );
    if (wrote) expect(event.revision).toBeGreaterThan(min);
    const possible = worlds.filter(({ revision, startMs }) => revision >= min && startMs <= event.endMs);
    const isRight = possible.some(({ world }) => {
      const { status, body } = predict(world, event, run.makeBody);
      if (event.status !== status || status !== 200) return event.status === status;
      const { revision } = world.get(event.step.plan) ?? {};
      return event.revision === revision && canonical(event.body) === canonical(body);
    });
    expect({ event, isRight: isRight || wrote }).toEqual({ event, isRight: true });
  }
  return worlds.flatMap(({ write }) => write ?? []);
}

/** Returns the change feed from its beginning, by plan. */
async function readFeed(): Promise<Map<string, Recorded[]>> {
  const entries = await readStream(redis.store);
  expect(entries.map(({ previous }) => previous)).toEqual(
    [0, ...entries.map((e) => e.revision)].slice(0, -1),
  );
  const recorded = entries.map(({ body = null, ...entry }) => ({ ...entry, text: body }));
  return Map.groupBy(recorded, ({ plan }) => plan);
}

test('concurrent clients of several processes behave like a single map', async () => {
  let writes = 0;
  await fc.assert(
    fc.asyncProperty(clients, async (sequences) => {
      const run = new Run();
      await Promise.all(
        sequences.map((steps, index) => run.client(steps, apis[index % apis.length]?.url ?? '')),
      );
      const journal = checkEvents(run);
      writes += journal.length;
      const feed = await readFeed();
      for (const plan of [0, 1, 2].map(run.toId)) {
        const own = journal.filter((write) => write.plan === plan);
        const { last, ...found } = compareHistory(feed.get(plan) ?? [], own);
        expect(found).toEqual({ lost: [], unexplained: [], unanswered: 0 });
        for (const { url } of apis) expect(await readStored({ url, token }, plan)).toEqual(last);
      }
    }),
    { seed: 20_261_125, numRuns: 150, endOnFailure: true },
  );
  console.log(`${writes} writes took effect`);
});
