import { expect, test } from 'bun:test';
import { toClient } from './household.ts';

test('the year after an income has changed has twelve of the new months', () => {
  const query = 'zipCode=77004&age=50&income=72000&earnedIncome=60000&monthlyIncome=2000';
  const client = { key: 1, name: '', saved: { query, savedOn: '2027-07-01' } };
  expect(toClient(client, 2027).household).toMatchObject({ income: 72_000, monthlyIncome: 2000 });
  const { income, monthlyIncome } = toClient(client, 2028).household;
  expect([income, monthlyIncome]).toEqual([24_000, undefined]);
});
