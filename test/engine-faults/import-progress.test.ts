import { afterEach, expect, test } from 'bun:test';
import { join } from 'node:path';
import { SearchProgress } from '../../cli/import/search-progress.ts';
import { makeFolder } from '../support/at-end.ts';
import { readEnd } from '../support/command.ts';
import { api, call, token, until, untilSearchable } from '../support/planbase.ts';
import { planNumber, unique } from '../support/plans.ts';
import { startConsumers, stopConsumers } from './consumers.ts';

afterEach(startConsumers);

test('without a search consumer, an import ends when plans are stored; with --wait, when search is', async () => {
  const folder = makeFolder();
  const bearer = await token({ org: `${unique()}.example` });
  const headers = { authorization: `Bearer ${bearer}` };
  const path = join(folder, 'plans.csv');
  await Bun.write(path, 'plan,planYear,planType,deductible\nA,2027,PPO,0\nB,2027,PPO,0\nC,2027,PPO,0\n');
  const line = [process.execPath, 'cli/main.ts', 'import', path, '--url', api, '--token', bearer];
  await stopConsumers();

  let shown = '';
  await using terminal = new Bun.Terminal({
    data(_, bytes) {
      shown += Buffer.from(bytes);
    },
  });
  expect(await Bun.spawn(line, { terminal }).exited).toBe(0);
  await until('the last line', 5_000, async () => shown.includes('--wait'));
  expect(shown).toMatch(/still catching up: about 0 of 3 plans/);

  const script = await readEnd(Bun.spawn(line, { stderr: 'pipe' }));
  expect([script.code, script.errors]).toEqual([0, expect.not.stringContaining('Search')]);

  const waiting = Bun.spawn([...line, '--wait'], { stderr: 'pipe' });
  let errors = '';
  for await (const text of waiting.stderr.pipeThrough(new TextDecoderStream())) {
    errors += text;
    if (text.includes('3 stored, 0 searchable')) await startConsumers();
  }
  expect([await waiting.exited, errors]).toEqual([0, expect.stringMatching(/0 searchable.*caught up/s)]);
  expect((await (await call('GET', '/v1/plans', { headers })).json()).items).toHaveLength(3);
});

test('a wait that gives up says how many plans are searchable', async () => {
  const search = new SearchProgress({ url: api, newToken: token }, new AbortController().signal);
  const store = async () => {
    const plan = planNumber(unique());
    const { headers } = await call('POST', '/v1/plans', { body: plan });
    search.add({
      objectId: plan.objectId,
      revision: Number(JSON.parse(headers.get('etag'))),
      outcome: 'created',
    });
    search.token = headers.get('change-token');
    return plan.objectId;
  };
  await untilSearchable(await store());
  await untilSearchable(await store());
  await stopConsumers();
  await store();
  const said: string[] = [];
  expect(await search.wait({ at() {}, say: (text) => said.push(text) }, 0)).toBe(false);
  expect(said).toEqual([expect.stringContaining('no progress for a minute (3 stored, 2 searchable)')]);
});
