import { expect, test } from 'bun:test';
import { openImporter } from '../../../test/clients/importer.ts';
import { brief } from '../../../test/support/brief.ts';
import { planNumber } from '../../../test/support/plans.ts';

const importer = openImporter();
const { run } = importer;
const toLines = (...values) => values.map((value) => `${JSON.stringify(value)}\n`).join('');

test('a new silver plan counts toward the tax credit of a declared market', async () => {
  const market = { state: 'TX', planYear: 2027, market: 'Individual', metalLevel: 'Silver', ehbShare: 1 };
  const silver = (id, rate) =>
    brief(id, { ...market, premiums: [{ ratingArea: 10, counties: ['48201'], prices: { 0: rate } }] });
  const readBenchmark = async () => {
    const household = { planYear: 2027, county: '48201', income: 30_000, people: [{ age: 34 }] };
    return (await (await importer.send('me', 'POST', '/v1/quotes', household)).json()).subsidy.benchmark;
  };
  await run(toLines(silver('a', 500), silver('b', 520)), '--whole-market');
  expect(await readBenchmark()).toBe(520);
  await run(toLines(silver('c', 400)));
  expect(await readBenchmark()).toBe(500);
});

test('import --wait mentions quotes if the API gives them', async () => {
  const { code, output } = await run(toLines(planNumber('1')), '--wait');
  expect({ code, output }).toEqual({ code: 0, output: expect.stringContaining('Search has caught up.') });
  expect(output).toMatch(/quote/i);
});
