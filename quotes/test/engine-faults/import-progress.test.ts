import { afterEach, expect, test } from 'bun:test';
import { join } from 'node:path';
import { startConsumers, stopConsumers } from '../../../test/engine-faults/consumers.ts';
import { makeFolder } from '../../../test/support/at-end.ts';
import { api, call, token, until } from '../../../test/support/planbase.ts';
import { unique } from '../../../test/support/plans.ts';
import { makeMarketFiles } from '../fixtures/market-files.ts';

afterEach(startConsumers);

test('without a search consumer, an import ends when quotes are right', async () => {
  const folder = makeFolder();
  const bearer = await token({ org: `${unique()}.example` });
  const headers = { authorization: `Bearer ${bearer}` };
  const files = Object.entries(makeMarketFiles([500, 520, 540]));
  for (const [name, text] of files) await Bun.write(join(folder, name), text);
  const paths = files.map(([name]) => join(folder, name));
  const line = [process.execPath, 'cli/main.ts', 'import', ...paths, '--url', api, '--token', bearer];
  await stopConsumers();

  let shown = '';
  await using terminal = new Bun.Terminal({
    data(_, bytes) {
      shown += Buffer.from(bytes);
    },
  });
  expect(await Bun.spawn(line, { terminal }).exited).toBe(0);
  await until('the last line', 5_000, async () => shown.includes('--wait'));
  expect(shown).toMatch(/Quotes now include.*still catching up: about 0 of 3 plans/s);
  const body = { planYear: 2027, county: '48201', income: 30_000, people: [{ age: 40 }] };
  const quote = await (await call('POST', '/v1/quotes', { headers, body })).json();
  expect(quote).toMatchObject({ total: 3, subsidy: { benchmark: 520 } });
});
