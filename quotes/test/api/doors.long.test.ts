import { expect, test } from 'bun:test';
import { expectSameResults, wanted } from '../../../test/api/doors.ts';

test('every way to write plans gives the same plans, conflicts, and credit while a colleague edits', async () => {
  const household = { planYear: 2027, county: '48201', income: 30_000, people: [{ age: 40 }] };
  const result = await expectSameResults(async ({ me }) => ({
    subsidy: (await me.quote(household)).subsidy,
  }));
  const benchmark = Math.min(wanted[0].rate, wanted[1].rate);
  expect(result).toMatchObject({ conflicts: [2], subsidy: { benchmark } });
});
