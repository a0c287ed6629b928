import { expect, test } from 'bun:test';
import { listBenchmarkGroups } from '../../src/plan/rating/declaration.ts';
import { call } from '../support/planbase.ts';
import { expectEqualStores } from './same-pipeline.ts';

async function readDeclared(headers, org) {
  const response = await call('GET', '/v1/markets/TX/2027?hasOptionalPlans=true', { headers });
  const ids = listBenchmarkGroups(await response.json()).flatMap(({ objectIds }) => objectIds);
  return ids.map((id) => id.replace(`${org}:`, '')).sort();
}

test('JSON and a table give equal stores and declarations, through import and sync', () =>
  expectEqualStores(readDeclared, (declared, plans) => {
    const silver = plans.flatMap(({ metalLevel }, at) => (metalLevel === 'Silver' ? [`P${at}:2027`] : []));
    expect(declared).toEqual(expect.arrayContaining([...silver, 'declared']));
  }));
