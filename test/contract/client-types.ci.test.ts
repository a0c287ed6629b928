import { expect, test } from 'bun:test';
import { join } from 'node:path';
import openapiTS, { astToString } from 'openapi-typescript';
import { compiler, readSnippets, withClient } from '../clients/snippets.ts';
import { makeFolder } from '../support/at-end.ts';
import { expectToPass } from '../tutorial/follow.ts';
import { listPages, readTableNames } from '../tutorial/pages.ts';

const begin = `
import createClient from 'openapi-fetch';
import type { components, paths } from './planbase';
const client = createClient<paths>();
const params = { path: { objectId: 'x' }, header: { 'If-Match': '"1"' } };
`;
const isGone = (kind: string) => `${begin}
type Problem = components['schemas']['Problem'];
export const later: Problem = { type: 'urn:planbase:problem:of-a-later-version', title: '', status: 400 };
export function isGone({ type }: Problem): boolean {
  const kind = type as components['schemas']['ProblemType'];
  return kind === 'urn:planbase:problem:${kind}';
}`;
const patch = (type: string, body: string) => `${begin}
const body = ${body} satisfies components['schemas']['${type}'];
await client.PATCH('/v1/plans/{objectId}', { params, body });`;
const hit = (statement: string) => `${begin}
const { data } = await client.POST('/v1/search', { body: {} });
const source = data?.hits[0]?.source as components['schemas']['HitSource'];
${statement}`;
const connected = (call: string) => `
import { connect } from 'planbase-client';
await connect({ url: '' }).${call};`;
const searched = (statement: string) => `
import { connect, type Plan, type Schemas } from 'planbase-client';
const planbase = connect({ url: '' });
let result = await planbase.search({});
const [{ source = {}, innerHits }] = result.hits;
${statement}`;
const unconditional = "params: { path: { objectId: 'x' } }";

/** Programs, and a part of the error that the compiler reports; without one, they are correct. */
const programs: Readonly<Record<string, readonly [program: string, error?: string]>> = {
  portal: [await Bun.file('examples/portal/portal.ts').text()],
  page: [readSnippets('ts')],
  attribute: [connected("search({ query: { term: { 'attributes.tier': 'Gold' } } })")],
  'typed-hits': [
    searched(`export const name: string | undefined = source.planName;
export const copay: number | undefined = innerHits?.benefit.hits[0].source?.copay;
for await (const hit of planbase.hits({})) hit.source?.deductible?.toFixed();`),
  ],
  'hit-of-wrong-type': [searched('export const copay: string | undefined = source.copay;'), "'number"],
  'casts-and-callbacks': [
    searched(`export const casts = [source as Plan, source as Record<string, string>, source[String(1)] as number];
declare const untyped: Schemas['SearchResult'];
result = untyped;
['gold'].map(planbase.plans.get, planbase.plans);`),
  ],
  'misspelled-term': [connected("search({ query: { term: { metalLevl: 'Gold' } } })"), 'metalLevl'],
  'misspelled-field': [connected("search({ query: { exists: { field: 'metalLevl' } } })"), 'metalLevl'],
  'misspelled-patch': [
    connected("transact([{ action: 'patch', objectId: 'a', revision: 1, patch: { planTyp: 'EPO' } }])"),
    'planTyp',
  ],
  requests: [
    `${begin}
await client.PATCH('/v1/plans/{objectId}', { params, body: { planType: 'HMO' } });
await client.POST('/v1/search', {
  body: {
    query: { has_child: { type: 'planCostShare', query: { match: { name: { query: 'eye' } } } } },
    aggs: { types: { terms: { field: 'planType' } } },
    highlight: { fields: { name: {} } },
  },
});`,
  ],
  'without-casts': [
    `${begin}
// All answers but event streams.
const pages = createClient<paths, \`application/\${string}\`>();
const { data, error } = await pages.GET('/v1/changes');
export const ids: string[] | undefined = data?.items.map(({ objectId }) => objectId);
export const title: string | undefined = error?.title;
await client.POST('/v1/imports', {
  body: ['{}', '{}'].join('\\n'),
  bodySerializer: (lines) => lines,
  headers: { 'Content-Type': 'application/x-ndjson' },
  parseAs: 'text',
});`,
  ],
  'untyped-patch-and-hit': [
    `${begin}
declare const body: Record<string, unknown>;
await client.PATCH('/v1/plans/{objectId}', { params, body });
const { data } = await client.POST('/v1/search', { body: {} });
export const value: unknown = data?.hits[0]?.source?.[String(body['field'])];`,
  ],
  'partial-plan': [
    patch('PartialPlan', "{ planCostShares: { copay: 40 }, benefits: [{ objectId: 'a', copay: 5 }] }"),
  ],
  'partial-plan-with-wrong-type': [patch('PartialPlan', "{ planYear: 'next' }"), "to type 'number'"],
  'misspelled-partial-plan': [patch('PartialPlan', '{ planCostShars: { copay: 40 } }'), 'planCostShars'],
  'partial-plan-without-id': [patch('PartialPlan', "{ benefits: [{ code: 'a', copay: 5 }] }")],
  'partial-plan-with-null': [patch('PartialPlan', '{ issuer: null }'), "'null' is not assignable"],
  'merge-patch': [
    patch(
      'PlanMergePatch',
      '{ issuer: null, attributes: { a: null }, planCostShares: { drugDeductible: null } }',
    ),
  ],
  'merge-patch-of-required': [
    patch('PlanMergePatch', '{ planCostShares: { deductible: null } }'),
    "'null' is not assignable",
  ],
  'merge-patch-of-list-item': [patch('PlanMergePatch', "{ benefits: [{ objectId: 'a' }] }"), 'covered'],
  hit: [hit('export const copay: number | undefined = source.copay;')],
  'misspelled-hit': [hit('export const copay = source.coppay;'), 'coppay'],
  'patch-without-condition': [
    `${begin}await client.PATCH('/v1/plans/{objectId}', { ${unconditional}, body: {} });`,
    'If-Match',
  ],
  'delete-without-condition': [
    `${begin}await client.DELETE('/v1/plans/{objectId}', { ${unconditional} });`,
    'If-Match',
  ],
  'later-kind-of-problem': [isGone('not-found')],
  'misspelled-kind-of-problem': [isGone('not-fond'), 'error TS2367'],
};

// Inside the project, so that the compiler finds its packages.
const folder = makeFolder(import.meta.dir);

test('the types that openapi-typescript makes by default accept correct programs, and no others', async () => {
  const types = await openapiTS(Bun.pathToFileURL('src/routes/generated/openapi.json'), { silent: true });
  await Bun.write(join(folder, 'planbase.ts'), astToString(types));
  const files = Object.keys(programs).map((name) => join(folder, `${name}.ts`));
  await Promise.all(
    Object.values(programs).map(([program], i) => Bun.write(files[i] ?? '', withClient(program))),
  );
  const child = Bun.spawn([...compiler, ...files], { stdout: 'pipe' });
  // Further lines of an error are indented.
  const errors = (await child.stdout.text()).split(/^(?=\S)/m);
  for (const [name, [, expected]] of Object.entries(programs)) {
    const found = errors.filter((error) => error.includes(`/${name}.ts(`)).join('');
    expect([name, found]).toEqual([name, expected === undefined ? '' : expect.stringContaining(expected)]);
  }
});

/** Returns the README's programs as one, which also uses each call and each setting that its tables name. */
function toProgram(readme: string): string {
  const calls = readTableNames(readme, 'Call').map((name) => `planbase.${name}`);
  return `${readSnippets('[jt]s', readme)}
export const calls = [${calls}];
export const settings: (keyof Parameters<typeof connect>[0])[] = ${JSON.stringify(readTableNames(readme, 'Setting'))};`;
}

test.each(listPages('packages/planbase-client/README.md', toProgram))(
  'the programs, calls, and settings of %s compile',
  (_, page) =>
    expectToPass(page, async (readme) => {
      const file = join(folder, 'readme.ts');
      await Bun.write(file, toProgram(readme));
      const child = Bun.spawn([...compiler, file], { stdout: 'pipe' });
      expect([await child.stdout.text(), await child.exited]).toEqual(['', 0]);
    }),
);
