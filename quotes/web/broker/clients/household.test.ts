import { expect, test } from 'bun:test';
import { toClient } from './household.ts';

test("after a change of income, next year's income is twelve times the new monthly one", () => {
  const query = 'zipCode=77004&age=50&income=72000&earnedIncome=60000&monthlyIncome=2000';
  const client = { key: 1, name: '', saved: { query, savedOn: '2027-07-01' } };
  expect(toClient(client, 2027).household).toMatchObject({ income: 72_000, monthlyIncome: 2000 });
  const { income, monthlyIncome } = toClient(client, 2028).household;
  expect([income, monthlyIncome]).toEqual([24_000, undefined]);
});
