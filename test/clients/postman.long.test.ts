import { expect, test } from 'bun:test';
import { join } from 'node:path';
import { files } from '../../contracts/postman/write.ts';
import { makeFolder } from '../support/at-end.ts';
import { api, call, token } from '../support/planbase.ts';
import { unique } from '../support/plans.ts';

const script = process.env['NEWMAN'];
if (script === undefined) throw new Error('This test needs newman: run it by ./dev test clients.');

const folder = makeFolder();
const suffix = unique();

interface Execution {
  readonly item: { readonly name: string };
  readonly response?: { readonly code: number };
}

test('every request of the collection works, one after the other', async () => {
  // Other tests share the instance, so the plans get IDs of their own.
  const collection = JSON.stringify(files['planbase.postman_collection.json']).replaceAll(
    /(\\"objectId\\": ?\\"|"path": ?\["|parent_id[^:]*: ?\\")([^"\\]+)/g,
    (text, before, id) => (before.includes('objectId') ? `${before}${id}-${suffix}` : text),
  );
  const paths = { collection: join(folder, 'collection.json'), report: join(folder, 'report.json') };
  await Bun.write(paths.collection, collection);
  const values = { apiUrl: api, token: await token({ scope: 'plans:read plans:write plans:admin' }) };
  const variables = Object.entries(values).flatMap(([name, value]) => ['--env-var', `${name}=${value}`]);
  const reporting = ['--reporters', 'json', '--reporter-json-export', paths.report];
  const newman = ['node', script, 'run', paths.collection, ...reporting];
  const child = Bun.spawn([...newman, '--timeout-request', '10000', ...variables], {
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const output = (await child.stdout.text()) + (await child.stderr.text());
  expect([await child.exited, output]).toEqual([0, '']);
  const { run } = (await Bun.file(paths.report).json()) as { run: { executions: Execution[] } };
  const refused = run.executions
    .map(({ item, response }) => `${item.name}: ${response?.code}`)
    // There may be no dead letter, and no rebuild to read.
    .filter((line) => !/: (2\d\d|304|404|409)$|dead letter: 400$/.test(line))
    // This instance lacks the example market, which has the plan to renew.
    .filter((line) => !line.endsWith('What a 2026 plan becomes in 2027: 422'));
  expect(refused).toEqual([]);
  const searches = run.executions.filter(({ item }) =>
    item.name.startsWith('Search plans as in Elasticsearch'),
  );
  expect(new Set(searches.map(({ response }) => response?.code))).toEqual(new Set([200]));
  expect(run.executions.length).toBeGreaterThan(30);
  expect((await call('GET', `/v1/plans/maple-silver-${suffix}`)).status).toBe(404);
});
