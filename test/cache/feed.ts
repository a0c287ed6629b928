import { afterEach, expect } from 'bun:test';
import { parseEntry } from '../../src/store/feed/stream.ts';
import { type Change, type Events, openEvents } from '../support/events.ts';
import { authorize, call, until } from '../support/planbase.ts';
import { unique } from '../support/plans.ts';
import { startRedis } from '../support/redis.ts';
import { startApi } from '../support/role.ts';
import { create, remove, replace } from './plans.ts';

interface JsonPage {
  readonly items: Change[];
  readonly next: string;
  readonly position: number;
}

export const readRevisions = (changes: readonly Change[]) => changes.map(({ revision }) => revision);

/** Starts two API processes on a separate Redis. Returns functions that use their feeds. */
export async function startFeed() {
  const redis = await startRedis();
  // Few changes in memory, so that older positions are read from Redis.
  const env = { REDIS_URL: redis.url, FEED_BYTES: '20000', FEED_HEARTBEAT_MS: '300' };
  const [here, there] = await Promise.all([startApi(env), startApi(env)]);
  const opened: Events[] = [];
  afterEach(async () => {
    await Promise.all(opened.splice(0).map((events) => events.close()));
  });

  async function listen(base: string, since: number | string, headers = {}): Promise<Events> {
    const events = await openEvents(`${base}/v1/changes?since=${since}`, {
      ...(await authorize()),
      ...headers,
    });
    opened.push(events);
    return events;
  }

  async function page(base: string, path: string, headers = {}): Promise<JsonPage> {
    const response = await call('GET', path, { base, headers });
    expect(response.status).toBe(200);
    const [, next = ''] = /^<(.+)>; rel="next"$/.exec(response.headers.get('link') ?? '') ?? [];
    // `Changes` in the contract.
    const { items } = (await response.json()) as { items: Change[] };
    return { items, next, position: Number(response.headers.get('change-token')) };
  }

  /** Returns the revisions after `since` in the stream. */
  async function revisionsAfter(since: number): Promise<number[]> {
    const entries = await redis.store.redis.xrange('{planbase}:changes', `(${since}-0`, '+');
    return entries.map(parseEntry).map(({ revision }) => revision);
  }

  async function head(): Promise<number> {
    return Number((await redis.store.redis.hget('{planbase}:state', 'head')) ?? 0);
  }

  /** Repeats a page until it reaches the newest change: a process gets the writes of others a moment later. */
  async function lastPage(base: string, since: number | string): Promise<JsonPage> {
    const read = () => page(base, `/v1/changes?since=${since}`);
    const newest = await head();
    let last = await read();
    await until(`a page reaches ${newest}`, 10_000, async () => {
      if (last.position !== newest) last = await read();
      return last.position === newest;
    });
    return last;
  }

  /** Creates, replaces and deletes plans through both processes. Returns the last revision. */
  async function write(plans: number): Promise<number> {
    const writer = async (first: string, second: string) => {
      for (let count = 0; count < plans; count++) {
        const written = await create(first);
        const replaced = await replace(second, written, unique());
        if (count % 2 === 0) await remove(first, replaced);
      }
    };
    await Promise.all([writer(here.url, there.url), writer(there.url, here.url), writer(here.url, here.url)]);
    return head();
  }
  return { env, head, here, lastPage, listen, page, redis, revisionsAfter, there, write };
}
