/** What quotes answer during an outage. */
import { describe, expect } from 'bun:test';
import { prepareOutages } from '../../../test/durability/outages.ts';
import { newPlan, waitMs } from '../../../test/support/own-planbase.ts';
import { until } from '../../../test/support/planbase.ts';

// Each outage has a county that no process has loaded.
const unloaded = ['48001', '48003', '48005', '48007'];
const counties = ['48201', ...unloaded];
const toRated = (price) => ({
  planYear: 2027,
  premiums: [{ ratingArea: 1, counties, prices: { 0: price } }],
});
const quote = (place) => ['POST', '/v1/quotes', { ...place, people: [{ age: 40 }] }];
const inMemory = quote({ zipCode: '77004' });
const takeNotInMemory = () => quote({ county: unloaded.pop() });
const { during, status, read } = await prepareOutages(toRated(500), [inMemory]);

describe('the API degrades as expected without', () => {
  during('Redis', 'REDIS_URL', 'cut', async () => {
    await until('quotes have stopped', waitMs, async () => (await status(...inMemory)) === 503);
    const unavailable = [takeNotInMemory(), ['GET', '/v1/places?q=77004'], ['GET', '/v1/plans?county=48201']];
    expect(await Promise.all(unavailable.map((each) => status(...each)))).toEqual(unavailable.map(() => 503));
    expect(await status('GET', '/v1/places?q=houston')).toBe(200);
  });

  during('RabbitMQ', 'RABBITMQ_URL', 'cut', async () => {
    for (const request of [inMemory, takeNotInMemory(), ['GET', '/v1/places?q=77004']])
      expect(await status(...request)).toBe(200);
  });

  during('Elasticsearch', 'ELASTICSEARCH_URLS', 'cut', async () => {
    const { total } = await read(...inMemory);
    expect(await status('POST', '/v1/plans', { ...newPlan(), ...toRated(400) })).toBe(201);
    expect((await read(...inMemory)).total).toBe(total + 1);
    const places = await read('GET', '/v1/places?q=77004');
    expect(places).toEqual({ items: [expect.objectContaining({ county: '48201', planYears: [2027] })] });
    expect(await read('GET', '/v1/places?q=75204')).toMatchObject({
      items: [{ planYears: [] }],
      mayLackYears: true,
    });
    expect(await status(...takeNotInMemory())).toBe(503);
  });

  during('any answer of Elasticsearch', 'ELASTICSEARCH_URLS', 'hang', async () => {
    const waiting = status(...takeNotInMemory());
    expect((await read('GET', '/v1/places?q=77004')).items).toMatchObject([{ planYears: [2027] }]);
    // A new declaration is loaded from Redis, next to the county that waits for the index.
    expect(await status('PATCH', '/v1/markets/TX/2027', { zipCodes: [] })).toBeLessThan(300);
    expect(await Promise.race([status(...inMemory), waiting])).toBe(200);
    expect(await waiting).toBe(503);
  });
});
