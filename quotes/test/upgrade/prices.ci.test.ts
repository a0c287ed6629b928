import { expect, test } from 'bun:test';
import { until } from '../../../test/support/planbase.ts';
import { latest, request, untilComplete } from '../../../test/upgrade/checks.ts';
import { restore } from '../../../test/upgrade/store.ts';

test('quotes are right while an outdated index is replaced, and lists afterward', async () => {
  await using store = await restore('3-b2d8ee44.jsonl.gz');
  const { url } = await store.start('api');
  // Without memory for markets, each request asks the index.
  const { url: uncached } = await store.start('api', { MARKET_BYTES: '0' });
  const { org } = latest(store).find(({ plan }) => plan === 'has-benefits');
  const expectPrices = async (hasList = false) => {
    for (const base of [url, uncached]) {
      const list = await request(
        base,
        'GET',
        '/v1/plans?county=48201&age=40&validOn=2026-01-01&sort=premium',
      );
      const body = { org, county: '48201', effectiveDate: '2026-01-01', people: [{ age: 40 }] };
      const quote = await request(base, 'POST', '/v1/quotes', body);
      for (const response of hasList ? [list, quote] : [quote]) {
        const { items } = await response.json();
        expect(items.slice(1).map(({ premium }) => premium)).toEqual([
          407.36, 423.53, 511.46, 513.95, 538.42,
        ]);
      }
    }
  };
  await expectPrices();

  const former = await store.index();
  await Promise.all(
    (['relay', 'search-consumer', 'history-consumer'] as const).map((role) => store.start(role)),
  );
  await request(url, 'POST', '/v1/dead-letter-redrives');
  let failure: unknown;
  await until('the index is replaced', 120_000, async () => {
    await expectPrices().catch((error) => {
      failure ??= error;
    });
    return (await store.index()) !== former;
  });
  expect(failure).toBeUndefined();
  await untilComplete(store);
  await expectPrices(true);
});
