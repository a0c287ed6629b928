import { afterAll, beforeAll, describe, expect, test } from 'bun:test';
import { runMainJob } from '../../local/main-job.ts';
import plan from '../fixtures/plan.json' with { type: 'json' };
import seedQueries from '../fixtures/seed-queries.json' with { type: 'json' };
import { readEnd } from '../support/command.ts';
import { readDefinition, send } from '../support/indices.ts';
import {
  api,
  call,
  elasticsearch,
  instance,
  readDocuments,
  token,
  until,
  untilSearchable,
} from '../support/planbase.ts';
import { planNumber } from '../support/plans.ts';

const path = `/v1/plans/${plan.objectId}`;

async function remove(): Promise<Response> {
  const etag = (await call('GET', path)).headers.get('etag') ?? '';
  return call('DELETE', path, { headers: { 'if-match': etag } });
}

async function runConsole(text: string, options: readonly string[]) {
  const child = Bun.spawn([process.execPath, 'cli/main.ts', 'console', '-', ...options], {
    stdio: [Buffer.from(text), 'pipe', 'pipe'],
  });
  return readEnd(child);
}

beforeAll(async () => {
  await remove();
  expect((await call('POST', '/v1/plans', { body: plan })).status).toBe(201);
  await untilSearchable(plan.objectId);
});

afterAll(remove);

describe('./dev console', () => {
  const text = seedQueries
    .map(({ title, body }) => `# ${title}\nGET _search\n${JSON.stringify(body, null, 2)}\n`)
    .join('\n');

  test.each([
    ['through the API', []],
    ['in Elasticsearch', ['--direct']],
  ])('runs the seed queries %s', async (_, options) => {
    const { code, output } = await runConsole(text, options);
    expect([...(output.match(/\d+ found/g) ?? [])]).toEqual(seedQueries.map(({ hits }) => `${hits} found`));
    expect(output).toMatch(new RegExp(`^plan +${plan.objectId} +${plan.objectId} `, 'm'));
    expect(code).toBe(0);
  });

  test('prints JSON, forwards other requests, and reports failed ones', async () => {
    const { code, output } = await runConsole(`GET ${path}\nGET /v1/plans/nothing`, ['--json']);
    expect(output).toContain('"planType": "inNetwork"');
    expect(output).toContain('GET v1/plans/nothing: 404');
    expect(code).toBe(1);
  });

  test('reports a path that the API does not have', async () => {
    const { code, errors } = await runConsole('GET _cat/indices', []);
    expect(errors).toContain('The API has no _cat/indices (line 1)');
    expect(code).toBe(1);
  });
});

describe('./dev up, with other plans in the index', () => {
  const other = planNumber('other');
  const otherPath = `/v1/plans/${other.objectId}`;
  const mainJob = async () =>
    runMainJob({
      instance,
      apiUrl: api,
      elasticsearchUrl: elasticsearch,
      token: await token(),
      print: () => {},
    });

  beforeAll(async () => {
    expect((await call('POST', '/v1/plans', { body: other })).status).toBe(201);
    await untilSearchable(other.objectId);
  });
  afterAll(async () => {
    await call('DELETE', otherPath, { headers: { 'if-match': '*' } });
    await until(
      'the documents of the other plan are removed',
      30_000,
      async () => (await readDocuments(other.objectId)).length === 0,
    );
  });

  test('checks its own plan and counts others separately', async () => {
    const { isFound, text } = await mainJob();
    expect(isFound).toBe(true);
    expect(text).toMatch(/copay greater than or equal to 1 +1 +1 {2}plus 1 from other plans/);
  });

  test('names the indices if another installation has the plan, too', async () => {
    const [live = ''] = Object.keys((await send('GET', '/_alias/planbase-plans')) as object);
    const { mappings, settings } = await readDefinition(live);
    await send('PUT', '/neighbour-plans-1', { mappings, settings });
    try {
      await send('POST', '/_reindex?refresh', {
        source: { index: 'planbase-plans' },
        dest: { index: 'neighbour-plans-1' },
      });
      const { isFound, text } = await mainJob();
      expect(isFound).toBe(false);
      expect(text).toMatch(/in several indices, .*: neighbour-plans-1, planbase-plans-\d+\./);
    } finally {
      await fetch(`${elasticsearch}/neighbour-plans-1`, { method: 'DELETE' });
    }
  });

  test('does not check its plan after a change', async () => {
    const patch = { headers: { 'if-match': '*' }, body: { objectId: plan.objectId, planType: 'changed' } };
    expect((await call('PATCH', path, patch)).status).toBe(200);
    const { isFound, text } = await mainJob();
    expect(isFound).toBe(true);
    expect(text).toContain('has changed since it was written');
  });
});
