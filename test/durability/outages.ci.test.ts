/** The store's cells in the table of outages in docs/operate/troubleshoot.md. */
import { describe, expect } from 'bun:test';
import { newPlan, waitMs } from '../support/own-planbase.ts';
import { until } from '../support/planbase.ts';
import { prepareOutages } from './outages.ts';

const { during, send, status, read, path, token, search, pastRevision } = await prepareOutages();

describe('the API degrades as expected without', () => {
  during('Redis', 'REDIS_URL', 'cut', async () => {
    await until('the cached plan is marked stale', waitMs, async () => {
      const response = await send('GET', path);
      return response.ok && /ttl=-|stale/.test(response.headers.get('cache-status'));
    });
    const unavailable = [
      ['POST', '/v1/plans', newPlan()],
      ['GET', '/v1/plans/not-cached'],
      ['GET', `${path}/revisions`],
      ['POST', '/v1/search', { ...search[2], paged: true, size: 1 }],
      [...search, token],
    ];
    expect(await Promise.all(unavailable.map((each) => status(...each)))).toEqual(unavailable.map(() => 503));
    for (const request of [search, ['GET', '/v1/plans']]) expect(await status(...request)).toBe(200);
  });

  during('RabbitMQ', 'RABBITMQ_URL', 'cut', async () => {
    const other = newPlan();
    expect(await status('POST', '/v1/plans', other)).toBe(201);
    const reads = [['GET', path], pastRevision, ['GET', '/v1/plans']];
    for (const request of reads) expect(await status(...request)).toBe(200);
    await until('a search finds the new plan', waitMs, async () => {
      const { hits } = await read('POST', '/v1/search', { query: { ids: { values: [other.objectId] } } });
      return hits.length === 1;
    });
  });

  during('Elasticsearch', 'ELASTICSEARCH_URLS', 'cut', async () => {
    expect(await status('POST', '/v1/plans', newPlan())).toBe(201);
    expect(await status('GET', path, undefined, { 'cache-control': 'no-cache' })).toBe(200);
    expect(await status(...pastRevision)).toBe(200);
    const fresh = { 'cache-control': 'no-cache' };
    const unavailable = [
      ['GET', `${path}/revisions`],
      [...search, fresh],
      ['GET', '/v1/plans', undefined, fresh],
    ];
    expect(await Promise.all(unavailable.map((each) => status(...each)))).toEqual(unavailable.map(() => 503));
  });
});
