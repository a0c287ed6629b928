import { expect, test } from 'bun:test';
import { expectEqualStores } from '../../../test/clients/same-pipeline.ts';
import { call } from '../../../test/support/planbase.ts';

async function readBenchmark(headers) {
  const household = { planYear: 2027, county: '48201', income: 30_000, people: [{ age: 34 }] };
  const { subsidy } = await (await call('POST', '/v1/quotes', { headers, body: household })).json();
  return subsidy.benchmark;
}

test('JSON and a table give equal stores and tax credits, through import and sync', () =>
  expectEqualStores(readBenchmark, (benchmark, plans) => {
    const silver = plans.filter(({ metalLevel }) => metalLevel === 'Silver');
    const rates = [480, ...silver.map(({ rate }) => rate)].sort();
    expect(benchmark).toBe(rates[1] ?? rates[0]);
  }));
