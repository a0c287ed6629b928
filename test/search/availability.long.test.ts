import { expect, test } from 'bun:test';
import { atEnd } from '../support/at-end.ts';
import { type Members, startIssuer } from '../support/issuer.ts';
import { scrape } from '../support/metrics.ts';
import { startRedis } from '../support/redis.ts';
import { startApi } from '../support/role.ts';
import { until } from '../support/until.ts';

// Uses no engines of the instance: Elasticsearch accepts connections and never responds.

const redis = await startRedis();
const issuer = await startIssuer();
const silentServer = Bun.listen({ hostname: '127.0.0.1', port: 0, socket: { data() {} } });
atEnd(() => silentServer.stop(true));
const frozen = await startApi({
  REDIS_URL: redis.url,
  RABBITMQ_URL: 'amqp://127.0.0.1:1',
  AUTH_ISSUER: issuer.url,
  SEARCHES: '3',
  SEARCHES_PER_ORG: '2',
  ELASTICSEARCH_URLS: `http://127.0.0.1:${silentServer.port}`,
});

async function search(claims: Members = {}, signal?: AbortSignal) {
  return fetch(`${frozen.url}/v1/search`, {
    method: 'POST',
    headers: {
      authorization: `Bearer ${await issuer.sign(claims)}`,
      'content-type': 'application/json',
    },
    body: '{}',
    ...(signal && { signal }),
  });
}

/** Waits until this number of searches counts towards the limit. */
const untilOpen = (count: number) =>
  until(`${count} searches are open`, 30_000, async () => {
    return (await scrape(frozen.url)).value('planbase_limited_requests', { limit: 'searches' }) === count;
  });

test('limits the searches that wait for a frozen Elasticsearch, until their clients disconnect', async () => {
  const client = new AbortController();
  const aborted = search({}, client.signal).catch(() => undefined);
  await untilOpen(1);
  client.abort();
  expect(await aborted).toBeUndefined();
  await untilOpen(0);

  let isOver = false;
  const statuses = new Set<number>();
  const searchConstantly = async (org: string) => {
    while (!isOver) statuses.add((await search({ org })).status);
  };
  const clients = ['example.com', 'example.com', 'other.example'].map(searchConstantly);
  await untilOpen(3);
  await until('a third search of an organization is rejected', 30_000, async () => {
    const rejected = await search();
    return rejected.status === 429 && Number(rejected.headers.get('retry-after')) > 0;
  });
  await until('a fourth search is rejected', 30_000, async () => {
    const rejected = await search({ org: 'third.example' });
    return rejected.status === 503 && (await rejected.text()).includes('limit of open searches');
  });
  isOver = true;
  await Promise.all(clients);
  expect([...statuses]).toContain(503);
});
