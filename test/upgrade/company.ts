/** What `record/company.ts` has written must be there and work, in a release's store and in its backup. */
import { expect } from 'bun:test';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { toKeyId } from '../../src/auth/key-secret.ts';
import { readEnd } from '../support/command.ts';
import { call, token } from '../support/planbase.ts';
import { request } from './checks.ts';
import {
  companyFiles,
  companyOrg,
  companySchemas,
  companySource,
  type KeySecrets,
} from './record/company.ts';

const send = (base: string, method: string, path: string, body?: object, headers = {}) =>
  request(base, method, path, body, { organization: companyOrg, ...headers });

const searchWith = (base: string, secret: string) =>
  call('POST', '/v1/elastic/plans/_search', {
    base,
    headers: { authorization: `ApiKey ${secret}` },
    body: {},
  });

/** Runs today's `import` or `sync` on a text, as a dry run, and by an account that has written nothing. */
async function preview(base: string, command: string[], name: string, text: string) {
  // A failed import writes a report next to its file. Concurrent tests cannot use `makeFolder`, which adds a hook.
  const folder = mkdtempSync(join(tmpdir(), 'planbase-test-'));
  using _ = { [Symbol.dispose]: () => rmSync(folder, { recursive: true }) };
  const file = join(folder, basename(name));
  await Bun.write(file, text);
  const access = ['--url', base, '--token', await token({ org: companyOrg })];
  const args = [process.execPath, 'cli/main.ts', ...command, file, '--dry-run', ...access];
  return await readEnd(Bun.spawn(args, { stdio: ['ignore', 'pipe', 'pipe'] }));
}

async function expectSchemas(base: string): Promise<void> {
  expect(await (await send(base, 'GET', '/v1/schema')).json()).toEqual(companySchemas);
  const change = { custom: { rider: { fee: -1 } } };
  const refused = await send(base, 'PATCH', '/v1/plans/aspen', change, { 'if-match': '*' });
  expect(await refused.json()).toMatchObject({ status: 422, errors: [{ pointer: '/custom/rider/fee' }] });
}

async function expectStructure(base: string): Promise<void> {
  const filter = [
    { term: { 'custom.tiers.level': 'family' } },
    { range: { 'custom.tiers.share': { gte: 0.8 } } },
  ];
  const query = { nested: { path: 'custom.tiers', query: { bool: { filter } } } };
  const [{ custom }] = Bun.JSONL.parse(await Bun.file(companyFiles.export).text());
  const response = await send(base, 'POST', '/v1/elastic/plans/_search', { query });
  expect(await response.json()).toMatchObject({ hits: { hits: [{ _id: 'aspen', _source: { custom } }] } });
}

/** The records of sources must tell what files said from what a person or a correction has changed. */
async function expectSources(base: string): Promise<void> {
  const exported = await (await send(base, 'GET', '/v1/exports?hasSources=true')).text();
  const lines = Bun.JSONL.parse(exported);
  expect(lines).toHaveLength(3);
  for (const { plan, sources } of lines) {
    expect(sources, plan.objectId).toBeString();
    const path = `/v1/plans/${encodeURIComponent(plan.objectId)}/revisions?hasSources=true`;
    const { items } = await (await send(base, 'GET', path)).json();
    expect(items).toContainEqual(expect.objectContaining({ sources }));
  }

  const nightly = await Bun.file(companyFiles.export).text();
  const sync = (text: string) =>
    preview(base, ['sync', '--source', companySource], companyFiles.export, text);
  const stopped = await sync(nightly);
  expect(stopped).toMatchObject({ code: 1, errors: expect.stringContaining('Hazel, edited') });
  expect(JSON.parse(stopped.output)).toMatchObject({ result: 'stopped', labeled: 0, problems: 1 });
  const next = await sync(nightly.replace('"Hazel"', '"Hazel, edited"').replace('"fee":12', '"fee":13'));
  expect(next.code, next.errors).toBe(0);
  expect(JSON.parse(next.output)).toMatchObject({ changed: 1, unchanged: 1, labeled: 0 });

  const sheet = await Bun.file(companyFiles.sheet).text();
  const load = (text: string) => preview(base, ['import'], companyFiles.sheet, text);
  expect(await load(sheet)).toMatchObject({ code: 1, output: expect.stringContaining('$1,600') });
  expect(await load(sheet.replace('1500,7500', '1600,8000'))).toMatchObject({ code: 0 });
}

async function expectKeys(base: string, { active, revoked }: KeySecrets): Promise<void> {
  const { items } = await (await send(base, 'GET', '/v1/search-keys')).json();
  expect(items).toMatchObject([{ id: toKeyId(active), name: 'Website', status: 'active' }]);
  const { hits } = await (await searchWith(base, active)).json();
  expect(hits.hits.map(({ _source }) => _source)).toEqual([
    {
      _org: companyOrg,
      objectId: 'aspen',
      objectType: 'plan',
      planName: 'Aspen',
      custom: {
        tiers: [
          { level: 'employee', share: 0.9 },
          { level: 'family', share: 0.8 },
        ],
      },
    },
  ]);
  expect((await searchWith(base, revoked)).status).toBe(401);
}

/** Checks that a restore has suspended the key, and resumes it. */
export async function resumeKey(base: string, { active }: KeySecrets): Promise<void> {
  expect((await searchWith(base, active)).status).toBe(401);
  expect((await send(base, 'DELETE', `/v1/search-keys/${toKeyId(active)}/suspension`)).status).toBe(204);
}

/** Changes nothing. Needs an index and a history that have every change. */
export async function expectCompany(base: string, secrets: KeySecrets): Promise<void> {
  await expectSchemas(base);
  await expectStructure(base);
  await expectSources(base);
  await expectKeys(base, secrets);
}
