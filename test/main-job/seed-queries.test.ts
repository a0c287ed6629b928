import { afterAll, beforeAll, describe, expect, test } from 'bun:test';
import plan from '../../examples/plan.json' with { type: 'json' };
import seedQueries from '../../examples/seed-queries.json' with { type: 'json' };
import { readEnd } from '../support/command.ts';
import { call, untilSearchable } from '../support/planbase.ts';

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

  test('--examples shows each of the eight queries with its hits', async () => {
    const command = [process.execPath, 'cli/main.ts', 'console', '--examples'];
    const { code, output, errors } = await readEnd(Bun.spawn(command, { stderr: 'pipe' }));
    expect(errors).toBe('');
    expect(output.match(/^# .*|^\{.*|\d+ found/gm)).toEqual(
      seedQueries.flatMap(({ title, body, hits }, index) => [
        `# ${index + 1}. ${title}`,
        JSON.stringify(body),
        `${hits} found`,
      ]),
    );
    expect(code).toBe(0);
  });

  test('prints advice on standard error, and still succeeds', async () => {
    const search = 'GET _search\n{ "query": { "wildcard": { "name": "Year*" } } }';
    const { code, output, errors } = await runConsole(search, []);
    expect(errors).toMatch(/^Advice: .*case_insensitive.*\n/);
    expect(output).toMatch(/^GET _search: 200 in \d+ ms, 0 found\n\n$/);
    expect(code).toBe(0);
  });

  test('prints JSON, forwards other requests, and reports failed ones', async () => {
    const { code, output } = await runConsole(`GET ${path}\nGET /v1/plans/nothing`, ['--json']);
    expect(output).toContain('"planType": "inNetwork"');
    expect(output).toContain('GET v1/plans/nothing: 404');
    expect(code).toBe(1);
  });

  test('reports the requests that it cannot send, and goes on', async () => {
    const lines = [
      'GET _cat/indices',
      'GET _search {',
      'GET _search?q=a',
      'GET v1/plans {}',
      'GET _search?pretty&size=0',
    ];
    const { code, output, errors } = await runConsole(lines.join('\n'), ['--json']);
    expect(errors).toContain('The API has no _cat/indices (line 1)');
    expect(errors.match(/line \d/g)).toEqual(['line 1', 'line 2', 'line 3', 'line 4']);
    expect(output).toContain('"hits": []');
    expect(code).toBe(1);
  });
});
