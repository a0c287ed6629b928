import { Redis } from 'ioredis';
import { toPlanPath } from '../../files/writes/send.ts';
import { type Api, call, read } from '../../local/api.ts';
import { Names } from '../../src/names.ts';
import { type Plan, planNumber, unique } from '../../test/support/plans.ts';
import type { Place } from './bench.ts';
import type { RequestKind } from './harness/load.ts';

/** A POST of the example plan, each time with unused ids. */
export function createRequest(token: string): RequestKind {
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
  return { method: 'POST', path: '/v1/plans', headers, body: JSON.stringify(planNumber('@N@')), status: 201 };
}

/** Creates a plan, by default the example plan with unused ids. Returns its path. */
export async function createPlan(
  apiUrl: string,
  token: string,
  body = planNumber(unique()),
): Promise<string> {
  const { status } = await call({ url: apiUrl, token }, 'POST', '/v1/plans', { body });
  if (status !== 201) throw new Error(`a create was answered ${status}`);
  return toPlanPath(body.objectId);
}

/** Creates a plan like `createPlan`, and returns the request that reads it. */
export async function createRead(apiUrl: string, token: string, body?: Plan): Promise<RequestKind> {
  const path = await createPlan(apiUrl, token, body);
  return { method: 'GET', path, headers: { authorization: `Bearer ${token}` }, status: 200 };
}

/** Returns how long after a response a plan was searchable; undefined if no message announced it. */
export async function searchableAfterMs(
  api: Api,
  path: string,
  answeredMs: number,
): Promise<number | undefined> {
  // `Indexing` in the contract. Redis has the same clock.
  const { text = '' } = (await read(api, `${path}/indexing`)) ?? {};
  const { timeline } = JSON.parse(text) as { timeline: { searchable?: string } };
  return timeline.searchable === undefined ? undefined : Date.parse(timeline.searchable) - answeredMs;
}

export function openRedis({ redisUrl, started }: Place): Redis {
  const redis = new Redis(redisUrl);
  started.defer(async () => redis.disconnect());
  return redis;
}

/** Waits until searches and the history, or those with these keys, have every write. Polls with cheap commands. */
export async function untilProjected(
  redis: Redis,
  keys = ['pending', 'pending:history'],
  names = new Names(),
): Promise<void> {
  // Consumers hurry while somebody looks.
  const look = () => void redis.publish(names.key('looks'), '');
  look();
  const looking = setInterval(look, 1_000);
  for (const key of keys) {
    while ((await redis.zcard(names.key(key))) > 0) await Bun.sleep(10);
  }
  clearInterval(looking);
}
