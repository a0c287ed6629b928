import { afterAll, expect, test } from 'bun:test';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { textOf } from '../../../files/sheets/row.ts';
import { openTables } from '../../../files/sheets/table.ts';
import { inTurns } from '../../../src/lib/in-turns.ts';
import { quoteSmallGroup } from '../../rules/group/small-group.ts';
import { makeMarket, makePlan } from '../../rules/market.fixture.ts';

const market = makeMarket([makePlan('Silver', { 0: 200, 21: 400 }, { market: 'Small Group' })]);
const received: string[] = [];
const api = Bun.serve({
  hostname: '127.0.0.1',
  port: 0,
  async fetch(request) {
    const body = await request.text();
    received.push(body);
    const county = { name: 'Harris County, TX', state: 'TX', isAssumed: false };
    return Response.json(await inTurns(quoteSmallGroup(JSON.parse(body), market, county)));
  },
});
const folder = await mkdtemp(join(tmpdir(), 'planbase-census-'));
afterAll(async () => {
  await api.stop(true);
  await rm(folder, { recursive: true });
});
const [file, out] = [join(folder, 'census.csv'), join(folder, 'quote.xlsx')];
await Bun.write(
  file,
  'Employee ID,Name,Relationship,DOB,Salary\nX1,Ann,EE,3/14/1984,50000\nX1,Bo,CH,1/2/2020,\nX2,Cy,EE,13/13/1990,\n',
);

async function run(...options: readonly string[]) {
  const common = ['--url', api.url.origin, '--token', 'token', '--effective', '2027-01-01', '--out', out];
  const child = Bun.spawn([process.execPath, 'cli/main.ts', 'census', file, ...common, ...options], {
    stderr: 'pipe',
  });
  return { errors: await new Response(child.stderr).text(), code: await child.exited };
}

test('sends ages but no names, ids or dates of birth, and writes a workbook with the names', async () => {
  const { errors, code } = await run('--zip', '77004', '--employee', '75%', '--dependents', '50.00');
  expect([code, errors]).toEqual([1, expect.stringContaining('census.csv row 4, DOB: "13/13/1990"')]);
  const people = [
    { age: 42, relationship: 'self' },
    { age: 6, relationship: 'dependent' },
  ];
  expect(received.map((body) => JSON.parse(body).employees)).toEqual([[{ people }]]);
  expect(received[0]).not.toMatch(/Ann|X1|1984|census/);
  const tables = await openTables(Bun.file(out));
  expect(tables.map(({ sheet }) => sheet)).toEqual([
    'Plans',
    'Cost by employee',
    'Census',
    'Problems',
    'About',
  ]);
  expect(tables[1].beginning[1].map(textOf).slice(3).join('|')).toBe(
    'X1|Ann|Employee + children|42, 6|600|350|250',
  );
});

test.each([
  [['--zip', '77004', '--employee', '75'], 'a percentage such as 75%'],
  [['--ichra', '400'], 'needs a header row with "ZIP code" or "County"'],
])('census explains what is wrong with the options %j', async (options, message) => {
  const { errors } = await run(...options);
  expect(errors).toContain(message);
  expect(errors).not.toContain('    at ');
});
