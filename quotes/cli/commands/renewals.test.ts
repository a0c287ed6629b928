import { afterAll, expect, test } from 'bun:test';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { textOf } from '../../../files/sheets/row.ts';
import { openTables } from '../../../files/sheets/table.ts';
import { createPublishedApi } from '../../published/fetch.ts';
import { publishExamples } from '../publish/from-examples.ts';

const published = createPublishedApi(await publishExamples('example.com'));
const received: string[] = [];
const api = Bun.serve({
  hostname: '127.0.0.1',
  port: 0,
  async fetch(request) {
    // The first request finds the server busy.
    if (received.push(await request.clone().text()) === 1) return new Response('', { status: 429 });
    return await published.fetch(request);
  },
});
const folder = await mkdtemp(join(tmpdir(), 'planbase-renewals-'));
afterAll(async () => {
  await api.stop(true);
  await rm(folder, { recursive: true });
});
const [file, out] = [join(folder, 'book.csv'), join(folder, 'renewals.xlsx')];

async function run(lines, ...options) {
  await Bun.write(file, lines.join('\n'));
  const common = ['--url', api.url.origin, '--token', 'token', '--year', '2027', '--out', out];
  const child = Bun.spawn([process.execPath, 'cli/main.ts', 'renewals', file, ...common, ...options], {
    stderr: 'pipe',
  });
  const [summary, errors] = await Promise.all([child.stdout.text(), child.stderr.text()]);
  return { summary, errors, code: await child.exited };
}

async function readRows() {
  const [[titles, ...rows]] = (await openTables(Bun.file(out))).map(({ beginning }) => beginning);
  return rows.map((cells) => Object.fromEntries(titles.map((title, at) => [title, textOf(cells[at])])));
}

async function quote(body) {
  const request = new Request('published:/v1/quotes', { method: 'POST', body: JSON.stringify(body) });
  return await (await published.fetch(request)).json();
}

test('renewals quotes each client, fails only bad rows, sends no names, and writes them as plain text', async () => {
  const { summary, errors, code } = await run([
    'Client,ZIP,Income,Previous income,DOBs,Current plan',
    '=1+1,77479,23700,,1/2/1981,98102TX0010002-05',
    'Lost \u001b[2J,77009,90000,70000,1/2/1964; 1/2/1965,98103TX0010009',
    'Unknown,77004,40000,,1/2/1990,98101TX0019999',
    'Nowhere,00000,40000,,1/2/1990,98102TX0010002',
    'Bronze,75204,52000,,1/2/1997,98102tx0010001',
  ]);
  expect([code, summary]).toEqual([
    1,
    '5 clients: 2 with a higher premium, 1 with a lost tax credit, 1 with a changed variant, 2 with errors.\n',
  ]);
  expect(errors).toContain('book.csv row 4: "98101TX0019999" is not among the stored 2026 health plans');
  expect(errors).toMatch(/Credit lost \(1\)\..*\n {2}Lost .*: Income is \$3,440 over the limit\./);
  expect(errors).not.toContain('\u001b');
  expect(received.join()).not.toMatch(/Lost|Nowhere|1981|book/);

  const rows = await readRows();
  expect(rows.map((row) => row.Row)).toEqual(['3', '2', '6', '4', '5']);
  expect(rows[1]).toMatchObject({ Client: '=1+1', 'Changed variant': 'Silver 87 to Silver 94' });
  expect([0, 3].map((at) => rows[at].Group)).toEqual(['Credit lost', 'Needs checking']);
  const singles = [
    ['77009', { income: 90000, previousIncome: 70000 }, [62, 61], '98103TX0010009', 'Silver'],
    ['77479', { income: 23700 }, [45], '98102TX0010002-05', 'Silver'],
    ['75204', { income: 52000 }, [29], '98102TX0010001', 'Bronze'],
  ];
  for (const [at, [zipCode, incomes, ages, id, level]] of singles.entries()) {
    const people = ages.map((age) => ({ age }));
    const { renewal, items } = await quote({
      zipCode,
      ...incomes,
      people,
      currentPlan: `example.com:${id}:2026`,
    });
    const cheapest = items.find(({ metalLevel }) => metalLevel.endsWith(level));
    expect(rows[at]).toMatchObject({
      '2026 net premium': `${renewal.previous.netPremium}`,
      '2027 net premium': `${renewal.netPremium}`,
      Successor: renewal.planName,
      'Lost credit': at === 0 ? `${renewal.previous.credit}` : '',
      'Cheapest net premium': `${cheapest.netPremium}`,
    });
  }
});

test('an unknown column stops the run until it is decided, and the decision can be saved', async () => {
  const lines = [
    "Client,ZIP,Income,Ages,Plan,Who's Inactive",
    'Al,77004,38000,34,98101TX0010003,N',
    'Bo,,,,,Y',
  ];
  await rm(out, { force: true });
  const stopped = await run(lines);
  expect([stopped.code, await Bun.file(out).exists()]).toEqual([1, false]);
  expect(stopped.errors).toContain(`or --ignore 'Who'\\''s Inactive'.`);

  const saved = ['--corrections', join(folder, 'corrections.json')];
  const decided = await run(
    lines,
    '--column',
    "Who's Inactive=status",
    '--value',
    "Who's Inactive:N=Active",
    '--value',
    "Who's Inactive:Y=Cancelled",
    ...saved,
  );
  expect(decided).toMatchObject({ code: 0, summary: '1 client: 1 with a higher premium. Left out: 1.\n' });
  expect(await run(lines, ...saved)).toMatchObject({ code: 0, summary: decided.summary });
});
